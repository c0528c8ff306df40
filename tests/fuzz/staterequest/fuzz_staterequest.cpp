// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Any bytes on a connection: limits hold, and packet boundaries do not change which requests are accepted.
#include "tests/fuzz/target.h"

#include "workers/stateserver/requestreader.h"

using csis::stateserver::RequestReader;

namespace {

QByteArrayList acceptedRequests(const QByteArray &bytes, qsizetype packetSize)
{
    constexpr qint64 largestBody = 256;
    RequestReader reader(largestBody);
    QByteArrayList accepted;
    QByteArray input;
    for (qsizetype at = 0; at < bytes.size(); at += packetSize) {
        input += bytes.mid(at, packetSize);
        for (auto step = reader.read(input); step != RequestReader::Step::NeedsMore;
             step = reader.read(input)) {
            if (step == RequestReader::Step::Refused) {
                csis::fuzz::require(reader.fault().status / 100 == 4 && !reader.keepsConnection(),
                                    "a rejected request ends the connection");
                return accepted;
            }
            csis::fuzz::require(reader.bodySize() <= largestBody, "the body limit holds");
            if (step == RequestReader::Step::Done) {
                accepted += {reader.head().method, reader.head().target, reader.head().authorization,
                             reader.body().toByteArray()};
                reader.reset();
            }
        }
    }
    return accepted;
}

} // namespace

const QByteArrayList &csis::fuzz::words()
{
    static const QByteArrayList all{"\r\n",
                                    "\n",
                                    " ",
                                    ":",
                                    ";",
                                    "Host: a\r\n",
                                    "Content-Length: 2\r\n",
                                    "Transfer-Encoding: chunked\r\n",
                                    "0\r\n\r\n",
                                    "ffffffffffffffff",
                                    "-1"};
    return all;
}

void csis::fuzz::tryOne(const QByteArray &bytes)
{
    // Pads the last line, to reach the size limits without large files in the corpus.
    const QByteArray padded = bytes + QByteArray(70000, 'a') + "\r\n\r\n";
    acceptedRequests(padded, padded.size());

    const QByteArray input = bytes.left(16384); // longer chunk headers are rejected only while incomplete
    const QByteArrayList whole = acceptedRequests(input, input.size());
    require(whole == acceptedRequests(input, 1) && whole == acceptedRequests(input, 7),
            "packet boundaries do not matter");
}
