// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonDocument>

#include <optional>
#include <string_view>

/// OpenTofu writes numbers of any size and precision, and JSON parsers hold only 64 bits. These functions
/// carry such numbers through a parser as tagged strings.
namespace csis {

enum class WideNumbers {
    BeyondDouble,  ///< too large for a double
    BeyondInteger, ///< without an exponent, and with an integer part that does not fit in 64 bits
    Inexact,       ///< every number that a parser and a writer could change
};

/// Replaces the chosen numbers with tagged strings. Invalid JSON stays invalid.
QByteArray tagNumbers(QByteArrayView json, WideNumbers which);
/// Turns the tagged strings in JSON text back into numbers.
QByteArray untagNumbers(QByteArray json);
/// The number in a tagged string.
std::optional<std::string_view> taggedNumber(std::string_view text);
std::optional<QString> taggedNumber(const QJsonValue &value);

/// Parses a state or a plan. Numbers are rounded, and those too large for a double are tagged.
QJsonDocument readStateJson(const QByteArray &json, QJsonParseError *error = nullptr);
/// Parses JSON whose values are compared or written again. Pass the written text through untagNumbers().
QJsonDocument readExactJson(const QByteArray &json, QJsonParseError *error = nullptr);

} // namespace csis
