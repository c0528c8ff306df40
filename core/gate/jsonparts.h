// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// For this room alone: large documents in small parts. As one tree a plan takes three times its size of fresh memory, and
// making that ready costs more time than reading it.
#pragma once

#include "core/gate/jsonview.h"

#include <QByteArray>

#include <expected>
#include <string>
#include <string_view>
#include <vector>

namespace csis::gate::json {

/// Parses one part after the other with the same memory. What it gives holds until the next call.
class PartParser
{
public:
    /// The value that is all of `part`, behind which 64 bytes can be read. Error: what is wrong, in words; a key that stands
    /// twice in one object is wrong too.
    std::expected<dom::element, QString> parse(std::string_view part);

private:
    dom::parser m_parser;
    TwinSearch m_twins;
};

/// One member of a document's root. The value is not parsed yet, and may be wrong in itself.
struct PartMember {
    std::string key;
    std::string_view text;               ///< the value; empty for the list that was asked for
    std::vector<std::string_view> items; ///< the elements of that list
    bool isList = false;
};

/// A document whose root is an object, cut into its members without making a tree of it.
class Parts
{
public:
    /// `bytes` has 64 more behind `size`. Of the member `list` the elements are found too. Error: what is wrong, in words.
    static std::expected<Parts, QString> cut(const QByteArray &bytes, qsizetype size, std::string_view list);

    const std::vector<PartMember> &members() const { return m_members; }
    /// A member's value, and an element of the list that was asked for; each until the next. Error: what is wrong, in words.
    std::expected<dom::element, QString> value(const PartMember &member, PartParser &parser) const;
    std::expected<dom::element, QString> item(const PartMember &member, std::size_t index, PartParser &parser) const;

private:
    Parts() = default;

    std::vector<PartMember> m_members;
};

} // namespace csis::gate::json
