// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/requestreader.h"

#include <boost/asio/buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;
namespace http = boost::beast::http;

namespace csis::stateserver {
namespace {

constexpr qsizetype longestHead = 16384;
constexpr qsizetype longestLine = 8192;
constexpr qsizetype mostFields = 64;

QByteArray bytesOf(std::string_view text)
{
    return QByteArray(text.data(), qsizetype(text.size()));
}

} // namespace

struct RequestReader::Parser {
    http::request_parser<http::string_body> http;
};

RequestReader::RequestReader(qint64 largestBody) : m_largestBody(largestBody)
{
    reset();
}

RequestReader::~RequestReader() = default;

void RequestReader::reset()
{
    m_parser = std::make_unique<Parser>();
    m_parser->http.body_limit(quint64(m_largestBody));
    m_parser->http.header_limit(quint32(longestHead) + 1);
    m_parser->http.eager(true);
    m_head = {};
    m_fault = {};
    m_searched = 0;
    m_hasBegun = m_hasHead = m_expectsContinue = false;
    m_keepsConnection = true;
}

RequestReader::Step RequestReader::refuse(int status, const QString &why)
{
    m_keepsConnection = false;
    m_fault = statestore::refusal(status, why);
    return Step::Refused;
}

RequestReader::Step RequestReader::read(QByteArray &input)
{
    if (m_fault.status != 200)
        return Step::Refused;
    return m_hasHead ? readBody(input) : readHead(input);
}

RequestReader::Step RequestReader::readHead(QByteArray &input)
{
    while (!m_hasBegun && input.startsWith("\r\n")) // some clients end a body with one too many
        input.remove(0, 2);
    m_hasBegun = m_hasBegun || (!input.isEmpty() && input != "\r");
    const qsizetype end = input.indexOf("\r\n\r\n", std::max<qsizetype>(0, m_searched - 3));
    const qsizetype size = end < 0 ? input.size() : end + 4; // what follows is the body's, which has lines of its own
    for (qsizetype line = input.indexOf('\n', m_searched); line >= 0 && line < size; line = input.indexOf('\n', line + 1)) {
        if (line == 0 || input.at(line - 1) != '\r')
            return refuse(400, u"a header line does not end with CRLF"_s);
        if (line + 1 < size && (input.at(line + 1) == ' ' || input.at(line + 1) == '\t'))
            return refuse(400, u"folded header lines are not allowed"_s);
    }
    if (const qsizetype first = input.indexOf("\r\n"); std::min(first < 0 ? input.size() : first, size) > longestLine)
        return refuse(414, u"the address is too long"_s);
    if (size > longestHead || input.first(size).count('\n') > mostFields + 2)
        return refuse(431, u"the request headers are too large"_s);
    if (end < 0) {
        m_searched = std::max<qsizetype>(0, input.size() - 1); // a folded line shows with the byte after it
        return Step::NeedsMore;
    }

    boost::system::error_code error;
    auto &parser = m_parser->http;
    parser.put(boost::asio::buffer(input.constData(), size_t(size)), error);
    if (error == http::error::body_limit)
        return refuse(413, u"the state is larger than limits.state_mb"_s);
    if (error && error != http::error::need_more)
        return refuse(400, u"invalid HTTP request: %1"_s.arg(QString::fromStdString(error.message())));
    if (!parser.is_header_done())
        return refuse(400, u"invalid HTTP request"_s);
    const auto &fields = parser.get();
    const auto countOf = [&fields](auto name) {
        const auto range = fields.equal_range(name);
        return std::distance(range.first, range.second);
    };
    if (countOf(http::field::host) != 1)
        return refuse(400, u"exactly one Host header is required"_s);
    if (countOf(http::field::content_length) > 1 || countOf(http::field::authorization) > 1 || countOf("Content-MD5") > 1)
        return refuse(400, u"duplicate Content-Length, Authorization or Content-MD5 header"_s);
    const std::string_view coding = fields[http::field::transfer_encoding];
    if (countOf(http::field::transfer_encoding) > 1 || (!coding.empty() && !boost::beast::iequals(coding, "chunked")))
        return refuse(400, u"only the chunked transfer encoding is supported"_s);
    input.remove(0, size);
    m_head = {bytesOf(fields.method_string()), bytesOf(fields.target()), bytesOf(fields[http::field::authorization]),
              bytesOf(fields["Content-MD5"])};
    m_expectsContinue = boost::beast::iequals(fields[http::field::expect], "100-continue");
    m_keepsConnection = parser.keep_alive();
    m_hasHead = true;
    return Step::HasHead;
}

RequestReader::Step RequestReader::readBody(QByteArray &input)
{
    auto &parser = m_parser->http;
    while (!parser.is_done()) {
        // Beast asserts on a partial "0\r\n\r\n", the shortest end of a chunked body, and throws on a trailer of 64 KB.
        if (input.isEmpty() || (parser.chunked() && input.size() < 5 && input.startsWith('0')))
            return Step::NeedsMore;
        const qsizetype offered = parser.chunked() ? std::min(input.size(), 2 * longestHead) : input.size();
        boost::system::error_code error;
        const size_t taken = parser.put(boost::asio::buffer(input.constData(), size_t(offered)), error);
        input.remove(0, qsizetype(taken));
        if (error == http::error::need_more && taken > 0)
            continue;
        if (error == http::error::need_more)
            return input.size() > longestHead ? refuse(400, u"invalid chunked encoding"_s) : Step::NeedsMore;
        if (error == http::error::body_limit)
            return refuse(413, u"the state is larger than limits.state_mb"_s);
        if (error)
            return refuse(400, u"invalid request body: %1"_s.arg(QString::fromStdString(error.message())));
    }
    return Step::Done;
}

QByteArrayView RequestReader::body() const
{
    const std::string &text = m_parser->http.get().body();
    return {text.data(), qsizetype(text.size())};
}

qint64 RequestReader::bodyCapacity() const
{
    return qint64(m_parser->http.get().body().capacity());
}

void RequestReader::dropBody()
{
    std::string().swap(m_parser->http.get().body());
}

bool RequestReader::isWhole() const
{
    return m_hasHead && m_parser->http.is_done();
}

qint64 RequestReader::bodySize() const
{
    const auto announced = m_parser->http.content_length();
    return announced ? qint64(*announced) : qint64(m_parser->http.get().body().size());
}

} // namespace csis::stateserver
