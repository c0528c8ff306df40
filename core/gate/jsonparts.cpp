// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/jsonparts.h"

#include "core/gate/jsonparse.h"

using namespace Qt::StringLiterals;

namespace csis::gate::json {
namespace {

QString words(simdjson::error_code error)
{
    return QString::fromUtf8(simdjson::error_message(error));
}

// The parser would pass over a mark of byte order, which has no place within a document.
bool beginsAValue(std::string_view part)
{
    return !part.empty() && std::string_view("{[\"-0123456789tfn").contains(part.front());
}

// A part lies up to two levels deep in its document.
constexpr std::size_t deepest = simdjson::DEFAULT_MAX_DEPTH - 2;

// On-Demand does not validate what it skips, so every part is parsed later and nothing may lie between two parts.
simdjson::error_code takePart(simdjson::simdjson_result<simdjson::ondemand::value> value, std::string_view document, std::string_view &part)
{
    if (const auto error = value.raw_json().get(part))
        return error;
    const std::size_t next = std::size_t(part.data() - document.data()) + part.size();
    return next < document.size() && std::string_view(",]}").contains(document[next]) ? simdjson::SUCCESS : simdjson::TAPE_ERROR;
}

simdjson::error_code takeMember(simdjson::simdjson_result<simdjson::ondemand::field> field, std::string_view document, std::string_view list,
                                PartMember &member)
{
    std::string_view key;
    if (const auto error = field.unescaped_key().get(key))
        return error;
    member.key = key;
    auto value = field.value();
    simdjson::ondemand::json_type type{};
    if (const auto error = value.type().get(type))
        return error;
    member.isList = type == simdjson::ondemand::json_type::array;
    if (!member.isList || key != list)
        return takePart(value, document, member.text);
    for (auto item : value.get_array()) {
        if (const auto error = takePart(item, document, member.items.emplace_back()))
            return error;
    }
    return simdjson::SUCCESS;
}

} // namespace

std::expected<dom::element, QString> PartParser::parse(std::string_view part)
{
    if (!beginsAValue(part))
        return std::unexpected(words(simdjson::TAPE_ERROR));
    if (part.size() > m_parser.capacity()) {
        if (const auto error = m_parser.allocate(part.size(), deepest))
            return std::unexpected(words(error));
    }
    dom::element value;
    if (const auto error = parsePadded(m_parser, part, value); error != simdjson::SUCCESS)
        return std::unexpected(words(error));
    if (const auto key = m_twins.find(m_parser.doc))
        return std::unexpected(u"the key '%1' appears twice in one object"_s.arg(toText(*key)));
    return value;
}

std::expected<Parts, QString> Parts::cut(const QByteArray &bytes, qsizetype size, std::string_view list)
{
    const std::string_view text(bytes.constData(), std::size_t(size));
    simdjson::ondemand::parser parser;
    simdjson::ondemand::document document;
    if (const auto error = parser.iterate(text, text.size() + simdjson::SIMDJSON_PADDING).get(document))
        return std::unexpected(words(error));
    simdjson::ondemand::object root;
    if (const auto error = document.get_object().get(root))
        return std::unexpected(error == simdjson::INCORRECT_TYPE ? u"it is not a JSON object"_s : words(error));
    Parts parts;
    for (auto field : root) {
        if (const auto error = takeMember(field, text, list, parts.m_members.emplace_back()))
            return std::unexpected(words(error));
    }
    if (!document.at_end())
        return std::unexpected(words(simdjson::TAPE_ERROR));
    return parts;
}

std::expected<dom::element, QString> Parts::value(const PartMember &member, PartParser &parser) const
{
    return parser.parse(member.text);
}

std::expected<dom::element, QString> Parts::item(const PartMember &member, std::size_t index, PartParser &parser) const
{
    return parser.parse(member.items[index]);
}

} // namespace csis::gate::json
