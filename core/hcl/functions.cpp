// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/hcl/functions.h"

#include <QByteArrayList>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <map>

namespace csis::hcl {
namespace {

using Kind = Constant::Kind;
using Arguments = std::span<const Constant>;
using Items = std::vector<Constant>;

constexpr size_t maxItems = 100'000;
constexpr qsizetype maxResultBytes = 1'000'000;
constexpr size_t anyNumber = maxItems;

Constant listOf(Items items)
{
    return Constant::list(std::move(items)).withTyping(Constant::Typing::Unknown);
}

Constant mapOf(const std::map<QByteArray, Constant> &values)
{
    std::vector<Member> members;
    members.reserve(values.size());
    for (const auto &[key, value] : values)
        members.push_back({key, value});
    return Constant::object(std::move(members)).withTyping(Constant::Typing::Unknown);
}

bool allAre(Arguments values, Kind kind)
{
    return std::ranges::all_of(values, [kind](const Constant &value) { return value.kind() == kind; });
}

// Whether OpenTofu would leave the values as they are when it gives them one type.
bool isUniform(Arguments values)
{
    return values.empty() || (values.front().isEvaluated() && allAre(values, values.front().kind()));
}

bool isTextList(const Constant &value)
{
    return value.kind() == Kind::List && allAre(value.items(), Kind::Text);
}

bool isAscii(const QByteArray &text)
{
    return QLatin1StringView(text).toString().toUtf8().size() == text.size();
}

std::optional<qint64> integerOf(const Constant &value)
{
    return value.kind() == Kind::Number ? value.toNumber().toInteger() : std::nullopt;
}

Constant length(Arguments arguments)
{
    const Constant &value = arguments[0];
    if (value.isCollection())
        return Constant::number(qint64(value.items().size() + value.members().size()));
    // OpenTofu counts grapheme clusters, and CR LF is one.
    const bool isPlain =
        value.kind() == Kind::Text && isAscii(value.bytes()) && !value.bytes().contains('\r');
    return isPlain ? Constant::number(value.bytes().size()) : Constant();
}

Constant lookup(Arguments arguments)
{
    if (arguments[0].kind() != Kind::Object || arguments[1].kind() != Kind::Text)
        return {};
    if (const Constant *found = arguments[0].member(arguments[1].bytes()))
        return *found;
    if (arguments.size() == 2)
        return {};
    // A map, unlike an object, converts the default to the type of its elements.
    const Constant &fallback = arguments[2];
    const bool mayConvert = (fallback.kind() == Kind::Number || fallback.kind() == Kind::Boolean) &&
                            !arguments[0].members().empty() &&
                            std::ranges::all_of(arguments[0].members(), [](const Member &member) {
                                return member.value.kind() == Kind::Text;
                            });
    return mayConvert ? Constant() : fallback;
}

Constant merge(Arguments arguments)
{
    std::map<QByteArray, Constant> values;
    for (const Constant &argument : arguments) {
        if (argument.kind() != Kind::Object && argument.kind() != Kind::Null)
            return {};
        for (const Member &member : argument.members())
            values[member.key] = member.value;
    }
    return allAre(arguments, Kind::Null) ? Constant() : mapOf(values);
}

Constant concat(Arguments arguments)
{
    Items items;
    for (const Constant &argument : arguments) {
        if (argument.kind() != Kind::List || items.size() > maxItems)
            return {};
        items.insert(items.end(), argument.items().begin(), argument.items().end());
    }
    // The length is known in any case.
    return listOf(isUniform(items) ? std::move(items) : Items(items.size()));
}

bool flattenInto(const Constant &value, Items &items, size_t &visited)
{
    if (!value.isEvaluated() || ++visited > maxItems)
        return false;
    if (value.kind() != Kind::List)
        items.push_back(value);
    return std::ranges::all_of(value.items(),
                               [&](const Constant &item) { return flattenInto(item, items, visited); });
}

Constant flatten(Arguments arguments)
{
    Items items;
    size_t visited = 0;
    return arguments[0].kind() == Kind::List && flattenInto(arguments[0], items, visited) ? listOf(items)
                                                                                          : Constant();
}

Constant compact(Arguments arguments)
{
    Items items = arguments[0].items();
    std::erase_if(
        items, [](const Constant &item) { return item.kind() == Kind::Null || item == Constant::text({}); });
    return arguments[0].kind() == Kind::List && allAre(items, Kind::Text) ? listOf(items) : Constant();
}

Constant distinct(Arguments arguments)
{
    QSet<QByteArray> seen;
    Items items;
    for (const Constant &item : arguments[0].items()) {
        if (!seen.contains(item.bytes()))
            items.push_back(item);
        seen.insert(item.bytes());
    }
    return isTextList(arguments[0]) ? listOf(items) : Constant();
}

Constant sorted(Arguments arguments)
{
    Items items = arguments[0].items();
    std::ranges::sort(items, {}, &Constant::bytes);
    return isTextList(arguments[0]) ? listOf(items) : Constant();
}

Constant toSet(Arguments arguments)
{
    const Constant unique = distinct(arguments);
    return sorted({&unique, 1}).withTyping(Constant::Typing::Set);
}

Constant toList(Arguments arguments)
{
    return arguments[0].kind() == Kind::List && isUniform(arguments[0].items()) ? listOf(arguments[0].items())
                                                                                : Constant();
}

Constant contains(Arguments arguments)
{
    const Items &items = arguments[0].items();
    const Constant &wanted = arguments[1];
    if (arguments[0].kind() != Kind::List || !wanted.asText() || !allAre(items, wanted.kind()))
        return {};
    return Constant::boolean(std::ranges::contains(items, wanted));
}

template<bool WantsKeys> Constant keysOrValues(Arguments arguments)
{
    Items items;
    for (const Member &member : arguments[0].members())
        items.push_back(WantsKeys ? Constant::text(member.key) : member.value);
    return arguments[0].kind() == Kind::Object ? listOf(items) : Constant();
}

Constant zipMap(Arguments arguments)
{
    const Items &keys = arguments[0].items();
    if (!isTextList(arguments[0]) || arguments[1].kind() != Kind::List ||
        keys.size() != arguments[1].items().size())
        return {};
    std::map<QByteArray, Constant> values;
    for (size_t i = 0; i < keys.size(); ++i)
        values[keys[i].bytes()] = arguments[1].items()[i];
    return mapOf(values);
}

Constant element(Arguments arguments)
{
    const Items &items = arguments[0].items();
    const qint64 index = integerOf(arguments[1]).value_or(-1);
    return items.empty() || index < 0 ? Constant() : items[size_t(index) % items.size()];
}

Constant one(Arguments arguments)
{
    const Items &items = arguments[0].items();
    if (arguments[0].kind() != Kind::List || items.size() > 1)
        return {};
    return items.empty() ? Constant::null() : items.front();
}

Constant coalesce(Arguments arguments)
{
    Items given(arguments.begin(), arguments.end());
    std::erase_if(given, [](const Constant &value) { return value.kind() == Kind::Null; });
    const auto first =
        std::ranges::find_if(given, [](const Constant &value) { return value != Constant::text({}); });
    // Text stays text, whatever follows it.
    return first != given.end() && !first->isCollection() && (first->kind() == Kind::Text || isUniform(given))
               ? *first
               : Constant();
}

Constant coalesceList(Arguments arguments)
{
    const auto first = std::ranges::find_if(arguments, [](const Constant &value) {
        return value.kind() != Kind::List || !value.items().empty();
    });
    return first != arguments.end() && first->kind() == Kind::List ? *first : Constant();
}

template<bool IsAll> Constant allOrAny(Arguments arguments)
{
    const Items &items = arguments[0].items();
    if (arguments[0].kind() != Kind::List || !allAre(items, Kind::Boolean))
        return {};
    return Constant::boolean(IsAll ? std::ranges::all_of(items, &Constant::toBoolean)
                                   : std::ranges::any_of(items, &Constant::toBoolean));
}

template<bool IsMax> Constant minOrMax(Arguments arguments)
{
    const auto [least, most] = std::ranges::minmax_element(arguments, {}, &Constant::toNumber);
    return allAre(arguments, Kind::Number) ? *(IsMax ? most : least) : Constant();
}

Constant range(Arguments arguments)
{
    constexpr qint64 limit = 1024; // OpenTofu's
    const qint64 begin = arguments.size() == 2 ? integerOf(arguments[0]).value_or(-1) : 0;
    const qint64 end = integerOf(arguments.back()).value_or(-1);
    if (begin < 0 || end < begin || end - begin > limit)
        return {};
    Items items;
    for (qint64 number = begin; number < end; ++number)
        items.push_back(Constant::number(number));
    return listOf(items);
}

template<auto Convert> Constant converted(Arguments arguments)
{
    return arguments[0].kind() == Kind::Null ? arguments[0] : (arguments[0].*Convert)().value_or(Constant());
}

Constant join(Arguments arguments)
{
    QByteArrayList parts;
    qsizetype bytes = 0;
    for (const Constant &item : arguments[1].items()) {
        parts.append(item.bytes());
        bytes += item.bytes().size() + arguments[0].bytes().size();
    }
    const bool isValid =
        arguments[0].kind() == Kind::Text && isTextList(arguments[1]) && bytes <= maxResultBytes;
    return isValid ? Constant::text(parts.join(arguments[0].bytes())) : Constant();
}

// Supports %s, %d and %% without flags.
Constant format(Arguments arguments)
{
    const QByteArray &pattern = arguments[0].bytes();
    QByteArray text;
    size_t next = 1;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        if (pattern[i] != '%' || (++i < pattern.size() && pattern[i] == '%')) {
            text += pattern[i];
            continue;
        }
        if (i == pattern.size() || next == arguments.size() || text.size() > maxResultBytes)
            return {};
        const Constant &value = arguments[next++];
        if (!(pattern[i] == 's' && value.kind() == Kind::Text) && !(pattern[i] == 'd' && integerOf(value)))
            return {};
        text += value.asText().value_or(Constant()).bytes();
    }
    return arguments[0].kind() == Kind::Text && next == arguments.size() ? Constant::text(text) : Constant();
}

// A function of ASCII texts only.
template<Constant (*Function)(const QByteArrayList &)> Constant ofTexts(Arguments arguments)
{
    QByteArrayList texts;
    for (const Constant &argument : arguments)
        texts.append(argument.bytes());
    return allAre(arguments, Kind::Text) && std::ranges::all_of(texts, isAscii) ? Function(texts)
                                                                                : Constant();
}

Constant lower(const QByteArrayList &texts)
{
    return Constant::text(texts[0].toLower());
}

Constant upper(const QByteArrayList &texts)
{
    return Constant::text(texts[0].toUpper());
}

Constant trimSpace(const QByteArrayList &texts)
{
    return Constant::text(texts[0].trimmed());
}

Constant trimPrefix(const QByteArrayList &texts)
{
    return Constant::text(texts[0].sliced(texts[0].startsWith(texts[1]) ? texts[1].size() : 0));
}

Constant trimSuffix(const QByteArrayList &texts)
{
    return Constant::text(texts[0].chopped(texts[0].endsWith(texts[1]) ? texts[1].size() : 0));
}

Constant startsWith(const QByteArrayList &texts)
{
    return Constant::boolean(texts[0].startsWith(texts[1]));
}

Constant endsWith(const QByteArrayList &texts)
{
    return Constant::boolean(texts[0].endsWith(texts[1]));
}

Constant containsText(const QByteArrayList &texts)
{
    return Constant::boolean(texts[0].contains(texts[1]));
}

Constant split(const QByteArrayList &texts)
{
    if (texts[0].isEmpty() || size_t(texts[1].size()) > maxItems)
        return {};
    Items items;
    for (const QString &part : QString::fromLatin1(texts[1]).split(QString::fromLatin1(texts[0])))
        items.push_back(Constant::text(part.toLatin1()));
    return listOf(items);
}

Constant replace(const QByteArrayList &texts)
{
    const bool isPattern = texts[1].size() > 1 && texts[1].startsWith('/') && texts[1].endsWith('/');
    if (isPattern || texts[1].isEmpty() || texts[0].count(texts[1]) * texts[2].size() > maxResultBytes)
        return {};
    return Constant::text(QByteArray(texts[0]).replace(texts[1], texts[2]));
}

// IPv4 only. Returns the network's address and the length of its prefix.
std::optional<std::pair<qint64, qint64>> networkOf(const Constant &cidr)
{
    static const QRegularExpression form(
        QStringLiteral(R"(\A(?:(?:0|[1-9]\d{0,2})[./]){4}(?:0|[1-9]\d?)\z)"));
    const QByteArrayList parts = cidr.bytes().split('/');
    if (cidr.kind() != Kind::Text || parts.size() != 2 || parts[0].count('.') != 3 ||
        !form.match(QString::fromUtf8(cidr.bytes())).hasMatch())
        return std::nullopt;
    qint64 address = 0;
    for (const QByteArray &octet : parts[0].split('.')) {
        if (octet.toInt() > 255)
            return std::nullopt;
        address = address * 256 + octet.toInt();
    }
    const qint64 length = parts[1].toInt();
    return length > 32 ? std::nullopt
                       : std::optional(std::pair(address >> (32 - length) << (32 - length), length));
}

QByteArray dotted(qint64 address)
{
    QByteArrayList octets;
    for (const int shift : {24, 16, 8, 0})
        octets.append(QByteArray::number((address >> shift) & 255));
    return octets.join('.');
}

Constant cidrSubnet(Arguments arguments)
{
    const auto network = networkOf(arguments[0]);
    const qint64 bits = integerOf(arguments[1]).value_or(-1);
    const qint64 number = integerOf(arguments[2]).value_or(-1);
    if (!network || bits < 0 || bits > 32 - network->second || number < 0 || number >> bits != 0)
        return {};
    const qint64 length = network->second + bits;
    return Constant::text(dotted(network->first + (number << (32 - length))) + '/' +
                          QByteArray::number(length));
}

Constant cidrHost(Arguments arguments)
{
    const auto network = networkOf(arguments[0]);
    const qint64 number = integerOf(arguments[1]).value_or(-1);
    return network && number >= 0 && number >> (32 - network->second) == 0
               ? Constant::text(dotted(network->first + number))
               : Constant();
}

bool appendJson(const Constant &value, QByteArray &json)
{
    if (json.size() > maxResultBytes || !value.isEvaluated())
        return false;
    if (value.kind() == Kind::Text) { // those that need escapes are left to OpenTofu
        json += '"' + value.bytes() + '"';
        return std::ranges::all_of(value.bytes(), [](char one) {
            return one >= ' ' && one <= '~' && !QByteArrayView("\"\\<>&").contains(one);
        });
    }
    if (!value.isCollection()) {
        json += value.toSource();
        return value.kind() != Kind::Number || integerOf(value);
    }
    const bool isList = value.kind() == Kind::List;
    json += isList ? '[' : '{';
    const auto append = [&json](const Constant &part, char end) {
        return appendJson(part, json) && !(json += end).isEmpty();
    };
    const bool isWhole =
        std::ranges::all_of(value.items(), [&](const Constant &item) { return append(item, ','); }) &&
        std::ranges::all_of(value.members(), [&](const Member &member) {
            return append(Constant::text(member.key), ':') && append(member.value, ',');
        });
    json.chop(json.endsWith(',') ? 1 : 0);
    json += isList ? ']' : '}';
    return isWhole;
}

// The result of a function may have had its elements converted to one type.
Constant jsonEncode(Arguments arguments)
{
    QByteArray json;
    return arguments[0].isLiteral() && appendJson(arguments[0], json) ? Constant::text(json) : Constant();
}

Constant base64Encode(const QByteArrayList &texts)
{
    return texts[0].size() > maxResultBytes ? Constant() : Constant::text(texts[0].toBase64());
}

struct Function
{
    Constant (*call)(Arguments) = nullptr;
    size_t fewest = 1; ///< arguments
    size_t most = 1;
};

const QHash<QByteArrayView, Function> &functions()
{
    // clang-format off
    static const QHash<QByteArrayView, Function> table{
        {"alltrue", {allOrAny<true>}},
        {"anytrue", {allOrAny<false>}},
        {"base64encode", {ofTexts<base64Encode>}},
        {"cidrhost", {cidrHost, 2, 2}},
        {"cidrsubnet", {cidrSubnet, 3, 3}},
        {"coalesce", {coalesce, 1, anyNumber}},
        {"coalescelist", {coalesceList, 1, anyNumber}},
        {"compact", {compact}},
        {"concat", {concat, 1, anyNumber}},
        {"contains", {contains, 2, 2}},
        {"distinct", {distinct}},
        {"element", {element, 2, 2}},
        {"endswith", {ofTexts<endsWith>, 2, 2}},
        {"flatten", {flatten}},
        {"format", {format, 1, anyNumber}},
        {"join", {join, 2, 2}},
        {"jsonencode", {jsonEncode}},
        {"keys", {keysOrValues<true>}},
        {"length", {length}},
        {"lookup", {lookup, 2, 3}},
        {"lower", {ofTexts<lower>}},
        {"max", {minOrMax<true>, 1, anyNumber}},
        {"merge", {merge, 1, anyNumber}},
        {"min", {minOrMax<false>, 1, anyNumber}},
        {"one", {one}},
        {"range", {range, 1, 2}},
        {"replace", {ofTexts<replace>, 3, 3}},
        {"sort", {sorted}},
        {"split", {ofTexts<split>, 2, 2}},
        {"startswith", {ofTexts<startsWith>, 2, 2}},
        {"strcontains", {ofTexts<containsText>, 2, 2}},
        {"tobool", {converted<&Constant::asBoolean>}},
        {"tolist", {toList}},
        {"tonumber", {converted<&Constant::asNumber>}},
        {"toset", {toSet}},
        {"tostring", {converted<&Constant::asText>}},
        {"trimprefix", {ofTexts<trimPrefix>, 2, 2}},
        {"trimspace", {ofTexts<trimSpace>}},
        {"trimsuffix", {ofTexts<trimSuffix>, 2, 2}},
        {"upper", {ofTexts<upper>}},
        {"values", {keysOrValues<false>}},
        {"zipmap", {zipMap, 2, 2}},
    };
    // clang-format on
    return table;
}

} // namespace

bool isSupportedFunction(QByteArrayView name)
{
    return functions().contains(name);
}

Constant callFunction(QByteArrayView name, std::span<const Constant> arguments)
{
    const Function function = functions().value(name);
    const bool isValid =
        function.call && arguments.size() >= function.fewest && arguments.size() <= function.most;
    return isValid ? function.call(arguments) : Constant();
}

} // namespace csis::hcl
