// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/jsonnumbers.h"

#include <QJsonValue>

#include <charconv>

namespace csis {
namespace {

// U+FDD0 is a noncharacter, which Unicode reserves for a program's internal use.
constexpr std::string_view numberTag = "\xef\xb7\x90number:";
constexpr std::string_view numberCharacters = "0123456789+-.eE";

bool isJsonNumber(std::string_view text)
{
    const auto skipOneOf = [&text](std::string_view characters) {
        const bool found = !text.empty() && characters.contains(text.front());
        text.remove_prefix(found ? 1 : 0);
        return found;
    };
    const auto skipDigits = [&] {
        const std::size_t count = std::min(text.find_first_not_of("0123456789"), text.size());
        text.remove_prefix(count);
        return count > 0;
    };
    skipOneOf("-");
    if (!skipOneOf("0") && !skipDigits())
        return false;
    if (skipOneOf(".") && !skipDigits())
        return false;
    if (skipOneOf("eE")) {
        skipOneOf("+-");
        if (!skipDigits())
            return false;
    }
    return text.empty();
}

template<class T> bool fitsIn(std::string_view number)
{
    T value{};
    return std::from_chars(number.data(), number.data() + number.size(), value).ec == std::errc();
}

bool isWide(std::string_view number, WideNumbers which)
{
    const bool hasExponent = number.find_first_of("eE") != std::string_view::npos;
    switch (which) {
    case WideNumbers::BeyondDouble:
        return !fitsIn<double>(number);
    case WideNumbers::BeyondInteger:
        return !hasExponent && !fitsIn<qint64>(number) && !fitsIn<quint64>(number);
    case WideNumbers::Inexact:
        break;
    }
    if (!hasExponent && !number.contains('.'))
        return !fitsIn<qint64>(number);
    constexpr std::size_t digitsOfDouble = 15;
    return hasExponent || number.size() > digitsOfDouble;
}

// The position after the string that starts at `start`.
std::size_t endOfString(std::string_view text, std::size_t start)
{
    std::size_t at = start + 1;
    while (at < text.size() && text[at] != '"')
        at += text[at] == '\\' ? 2 : 1;
    return std::min(at + 1, text.size());
}

bool isInKeyPosition(std::string_view text, std::size_t end)
{
    const std::size_t next = text.find_first_not_of(" \t\r\n", end);
    return next != std::string_view::npos && text[next] == ':';
}

} // namespace

QByteArray tagNumbers(QByteArrayView json, WideNumbers which)
{
    const std::string_view text(json.data(), std::size_t(json.size()));
    QByteArray tagged;
    std::size_t copied = 0;
    for (std::size_t at = 0; at < text.size();) {
        if (text[at] == '"') {
            at = endOfString(text, at);
        } else if (text[at] == '-' || (text[at] >= '0' && text[at] <= '9')) {
            const std::size_t end = std::min(text.find_first_not_of(numberCharacters, at), text.size());
            const std::string_view number = text.substr(at, end - at);
            if (isWide(number, which) && isJsonNumber(number) && !isInKeyPosition(text, end)) {
                tagged.append(text.substr(copied, at - copied));
                tagged.append('"').append(numberTag).append(number).append('"');
                copied = end;
            }
            at = end;
        } else {
            ++at;
        }
    }
    return tagged.append(text.substr(copied));
}

QByteArray untagNumbers(QByteArray json)
{
    const std::string_view text(json.constData(), std::size_t(json.size()));
    if (!text.contains(numberTag))
        return json;
    QByteArray plain;
    std::size_t copied = 0;
    for (std::size_t at = text.find('"'); at != std::string_view::npos;) {
        const std::size_t end = endOfString(text, at);
        const auto number = taggedNumber(text.substr(at + 1, end - at - 2));
        if (number && !isInKeyPosition(text, end)) {
            plain.append(text.substr(copied, at - copied)).append(*number);
            copied = end;
        }
        at = text.find('"', end);
    }
    return plain.append(text.substr(copied));
}

std::optional<std::string_view> taggedNumber(std::string_view text)
{
    if (!text.starts_with(numberTag) || !isJsonNumber(text.substr(numberTag.size())))
        return std::nullopt;
    return text.substr(numberTag.size());
}

std::optional<QString> taggedNumber(const QJsonValue &value)
{
    const std::string text = value.toString().toStdString();
    return taggedNumber(std::string_view(text)).transform([](std::string_view number) {
        return QString::fromLatin1(number);
    });
}

QJsonDocument readStateJson(const QByteArray &json, QJsonParseError *error)
{
    QJsonParseError first;
    QJsonDocument document = QJsonDocument::fromJson(json, &first);
    if (first.error == QJsonParseError::IllegalNumber)
        return QJsonDocument::fromJson(tagNumbers(json, WideNumbers::BeyondDouble), error);
    if (error)
        *error = first;
    return document;
}

QJsonDocument readExactJson(const QByteArray &json, QJsonParseError *error)
{
    return QJsonDocument::fromJson(tagNumbers(json, WideNumbers::Inexact), error);
}

} // namespace csis
