// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/markers.h"

#include "core/stateless/say.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr int mostParts = 4;
constexpr int hexDigits = 6;

const QString estateKey = QString::fromLatin1(estateTag);
const QString addressKey = QString::fromLatin1(addressTag);
const QString slotKey = QString::fromLatin1(slotTag);

QString partKey(int part)
{
    return part == 1 ? addressKey : addressKey + u'-' + QString::number(part);
}

// Where an address would have to quote or bend a character, a marker could not be compared with it.
bool isAdmissible(char32_t one)
{
    static const QList<uint> quoted = u"\"\\$%[]"_s.toUcs4();
    return QChar::isPrint(one) && !quoted.contains(one);
}

// Characters that a tag's value cannot hold, as code points.
QString withoutForeign(const QString &key)
{
    QString text;
    for (const char32_t one : key.toUcs4()) {
        if (one == u'+')
            text += u"++"_s;
        else if (QChar::isLetter(one) || QChar::isDigit(one) || one == u' ' || u"-=_/@.:"_s.contains(QChar(char16_t(one < 0x80 ? one : 0))))
            text += QString::fromUcs4(&one, 1);
        else
            text += u'+' + QString::number(uint(one), 16).toUpper().rightJustified(hexDigits, u'0');
    }
    return text;
}

// Characters that part an address.
QString withoutPoints(QString key)
{
    return key.replace(u'@', u"@@"_s).replace(u'.', u"@d"_s).replace(u':', u"@c"_s);
}

QString plain(const QString &key)
{
    QString points;
    for (qsizetype i = 0; i < key.size(); ++i) {
        const QChar next = i + 1 < key.size() ? key[i + 1] : QChar();
        const bool isEscape = key[i] == u'@' && (next == u'@' || next == u'd' || next == u'c');
        points += !isEscape ? key[i] : next == u'd' ? u'.' : next == u'c' ? u':' : u'@';
        i += isEscape;
    }
    QString text;
    for (qsizetype i = 0; i < points.size(); ++i) {
        bool ok = false;
        const char32_t code = points[i] == u'+' && i + hexDigits < points.size() ? points.sliced(i + 1, hexDigits).toUInt(&ok, 16) : 0;
        if (points[i] == u'+' && i + 1 < points.size() && points[i + 1] == u'+') {
            text += u'+';
            ++i;
        } else if (ok) {
            text += QString::fromUcs4(&code, 1);
            i += hexDigits;
        } else {
            text += points[i];
        }
    }
    return text;
}

// The address with each key changed by `change` and set off by a colon.
QString written(const Address &address, const std::function<QString(const QString &)> &change)
{
    const auto step = [&change](const QString &name, const InstanceKey &key) {
        if (const auto *number = std::get_if<qint64>(&key))
            return name + u':' + QString::number(*number);
        const auto *text = std::get_if<QString>(&key);
        return text ? name + u':' + change(*text) : name;
    };
    // A module's path is read as addresses are: each call stands for a resource of the type `module`.
    QStringList parts;
    QString rest = address.module;
    while (!rest.isEmpty()) {
        // "module.a["x.y"].module.b": the end of a call is a point outside of quotes.
        qsizetype end = 7;
        for (bool inside = false; end < rest.size() && (inside || rest[end] != u'.'); ++end) {
            if (rest[end] == u'\\')
                ++end;
            else if (rest[end] == u'"')
                inside = !inside;
        }
        const std::optional<Address> call = parseAddress(QString(u"call."_s + rest.sliced(7, std::min(end, rest.size()) - 7)));
        if (!call)
            return {};
        parts.append(u"module."_s + step(call->name, call->key));
        rest = rest.mid(end + 1);
    }
    parts.append(address.type + u'.' + step(address.name, address.key));
    return parts.join(u'.');
}

QStringList keysOf(const Address &address)
{
    QStringList keys;
    written(address, [&keys](const QString &key) {
        keys.append(key);
        return key;
    });
    return keys;
}

InstanceKey keyOf(const QString &escapedKey)
{
    bool ok = false;
    const qint64 number = escapedKey.toLongLong(&ok);
    if (ok && number >= 0 && QString::number(number) == escapedKey)
        return number;
    return plain(escapedKey);
}

std::optional<quint32> slotOf(const QString &value)
{
    static const QRegularExpression form(u"\\A(0|[1-9][0-9]{0,9})\\z"_s);
    bool ok = false;
    const uint number = value.toUInt(&ok);
    return ok && form.match(value).hasMatch() ? std::optional<quint32>(number) : std::nullopt;
}

} // namespace

bool isMarkerTag(const QString &key)
{
    return key == estateKey || key == slotKey || key == QLatin1StringView(revisionTag) || key == QLatin1StringView(settingsTag)
        || key == QLatin1StringView(argumentsTag) || key == QLatin1StringView(generationTag) || key == QLatin1StringView(taintedTag)
        || key == addressKey || key.startsWith(addressKey + u'-');
}

bool isEstateName(QStringView name)
{
    static const QRegularExpression form(u"\\A[a-z][a-z0-9-]{0,127}\\z"_s);
    return form.matchView(name).hasMatch();
}

Result<QString> escaped(const Address &address)
{
    for (const QString &key : keysOf(address)) {
        const QList<uint> characters = key.toUcs4();
        if (key.isEmpty() || !std::ranges::all_of(characters, isAdmissible)) {
            return failure(u"stateless.for-each-key"_s,
                           tr("%1: the key '%2' cannot be stored in a tag; use a key that is not empty and has no quotes, backslashes, "
                              "brackets, '$', '%' or control characters").arg(address.text(), key));
        }
    }
    const QString value = written(address, [](const QString &key) { return withoutPoints(withoutForeign(key)); });
    if (value.toUcs4().size() > longestTagValue * mostParts) {
        return failure(u"stateless.overlong-address"_s,
                       tr("%1: the address is longer than the %2 characters that fit in the tags; shorten names or keys")
                           .arg(address.text()).arg(longestTagValue * mostParts));
    }
    return value;
}

std::optional<Address> unescaped(const QString &value)
{
    QStringList steps = value.split(u'.');
    if (steps.size() < 2 || steps.size() % 2 != 0)
        return std::nullopt;
    const auto parted = [](const QString &step) {
        const qsizetype colon = step.indexOf(u':');
        return colon < 0 ? std::pair(step, InstanceKey()) : std::pair(step.first(colon), keyOf(step.mid(colon + 1)));
    };
    Address address;
    QStringList modules;
    for (qsizetype i = 0; i + 2 < steps.size(); i += 2) {
        const auto [name, key] = parted(steps[i + 1]);
        modules.append(steps[i] + u'.' + name + keyText(key));
    }
    address.module = modules.join(u'.');
    address.type = steps[steps.size() - 2];
    std::tie(address.name, address.key) = parted(steps.last());
    // What is no address in the end was none in the tag.
    return parseAddress(address.text()) == address ? std::optional(address) : std::nullopt;
}

QStringList spellings(const Address &address)
{
    QStringList all;
    for (const QString &one : {written(address, [](const QString &key) { return withoutPoints(withoutForeign(key)); }),
                               written(address, withoutPoints), written(address, [](const QString &key) { return key; }), address.text()}) {
        if (!one.isEmpty() && !all.contains(one))
            all.append(one);
    }
    return all;
}

Result<Tags> markerTags(const QString &estate, const Address &address, std::optional<quint32> slot)
{
    const Result<QString> value = escaped(address);
    if (!value)
        return std::unexpected(value.error());
    Tags tags{{estateKey, estate}};
    const QList<uint> characters = value->toUcs4();
    for (int part = 1; (part - 1) * longestTagValue < characters.size(); ++part) {
        const QList<uint> piece = characters.mid((part - 1) * longestTagValue, longestTagValue);
        tags.insert(partKey(part), QString::fromUcs4(reinterpret_cast<const char32_t *>(piece.constData()), piece.size()));
    }
    if (slot)
        tags.insert(slotKey, QString::number(*slot));
    return tags;
}

Marker readMarker(const Tags &tags, const QString &estate)
{
    Marker marker;
    marker.estate = tags.value(estateKey);
    if (marker.estate.isEmpty())
        return marker;
    marker.kind = marker.estate == estate ? Marker::Kind::Mine : Marker::Kind::OtherEstate;
    if (marker.kind == Marker::Kind::OtherEstate)
        return marker;
    const auto malformed = [&marker](const QString &problem) {
        marker.kind = Marker::Kind::Malformed;
        marker.problem = problem;
        return marker;
    };
    bool ended = false;
    for (int part = 1; part <= mostParts; ++part) {
        const QString piece = tags.value(partKey(part));
        if (ended && !piece.isEmpty())
            return malformed(tr("the tag before %1 is missing").arg(partKey(part)));
        ended = piece.isEmpty();
        marker.address += piece;
    }
    if (marker.address.isEmpty())
        return marker;
    if (!unescaped(marker.address) && !parseAddress(marker.address))
        return malformed(tr("%1 is '%2', which is not an address").arg(addressKey, marker.address));
    if (tags.contains(slotKey)) {
        marker.slot = slotOf(tags.value(slotKey));
        if (!marker.slot)
            return malformed(tr("%1 is '%2', which is not a slot number").arg(slotKey, tags.value(slotKey)));
    }
    return marker;
}

} // namespace csis::stateless
