// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/shorthands.h"

#include "core/model/describecommon.h"
#include "core/model/schedule.h"
#include "core/schema/scalars.h"
#include "core/yaml/derived.h"

#include <QRegularExpression>

#include <cmath>
#include <limits>

using namespace Qt::StringLiterals;

namespace csis::model {
namespace {

using schema::Expansion;
using schema::ShorthandError;

// The number, and the first letter of the unit.
constexpr auto sizePattern = R"(^\s*([0-9]+(?:\.[0-9]+)?)\s*([KkMmGgTtPp])[Ii]?[Bb]?\s*$)"_L1;

Expansion expandSize(const yaml::Node &scalar)
{
    const QString &text = scalar.text();
    if (schema::decimalInteger(text) || schema::clearInteger(text) ||
        schema::lookOf(text) == schema::Look::OddInteger)
        return yaml::Node();
    static const QRegularExpression size(sizePattern);
    const QRegularExpressionMatch match = size.match(text);
    if (!match.hasMatch() && schema::lookOf(text) != schema::Look::Integer)
        return std::unexpected(ShorthandError{Say::tr("a whole number of GiB, such as 20, 20GB or 1.5TB")});
    // GB means GiB, as it does in the EC2 console. Scaling by a power of two is exact.
    const int steps = match.hasMatch() ? int(u"KMGTP"_s.indexOf(match.captured(2).toUpper())) - 2 : 0;
    bool isFinite = false;
    const double gib =
        std::ldexp((match.hasMatch() ? match.captured(1) : text).toDouble(&isFinite), 10 * steps);
    if (!isFinite || std::abs(gib) > std::numeric_limits<int>::max())
        return std::unexpected(ShorthandError{Say::tr("a size that a volume can have, from 1GB to 64TB")});
    const QString roundedUp = QString::number(int(std::ceil(gib)));
    if (std::ceil(gib) > gib) {
        const QString replacement = roundedUp + u"GB"_s;
        return std::unexpected(
            ShorthandError{Say::tr("a whole number of GiB, such as %1").arg(replacement), replacement});
    }
    return yaml::derivedScalar(scalar, roundedUp);
}

Expansion expandAttachment(const yaml::Node &scalar)
{
    const QString &name = scalar.text();
    if (name.trimmed().isEmpty() || (name.contains(u',') && !schema::isOneEntry(name)))
        return yaml::Node();
    return yaml::derivedMapping(scalar, u"name"_s, scalar);
}

Expansion expandBackup(const yaml::Node &scalar)
{
    const QString word = scalar.text().trimmed().toLower();
    if (schema::booleanWord(scalar.text()) || word == "0"_L1 || word == "1"_L1)
        return yaml::derivedMapping(scalar, u"enabled"_s, scalar);
    // Not `every_hours: 24`, which only EBS has.
    if (word == "daily"_L1)
        return yaml::derivedMapping(scalar, u"enabled"_s, yaml::derivedScalar(scalar, u"true"_s));
    if (word == "hourly"_L1 || word == "weekly"_L1)
        return yaml::derivedMapping(scalar, u"every_hours"_s,
                                    yaml::derivedScalar(scalar, word == "hourly"_L1 ? u"1"_s : u"168"_s));
    return std::unexpected(
        ShorthandError{Say::tr("true, false, daily, hourly, weekly or a mapping such as {every_hours: 6}")});
}

Expansion expandTime(const yaml::Node &scalar)
{
    static const QRegularExpression time(
        uR"(\A\s*(0?[1-9]|1[0-2])(?:[:.]([0-5][0-9]))?\s*([ap])\.?m\.?\s*\z)"_s,
        QRegularExpression::CaseInsensitiveOption);
    const QRegularExpressionMatch match = time.match(scalar.text());
    if (!match.hasMatch())
        return yaml::Node();
    const int hour = (match.captured(1).toInt() % 12) + (match.captured(3).toLower() == "p"_L1 ? 12 : 0);
    const QString text =
        u"%1:%2"_s.arg(hour, 2, 10, QChar(u'0')).arg(match.captured(2).toInt(), 2, 10, QChar(u'0'));
    return yaml::derivedScalar(scalar, text, yaml::Style::DoubleQuoted);
}

// From 0 for Monday; -1 if the word is not a day, its plural, or at least its first three letters.
qsizetype dayNumber(const QString &word)
{
    static const QStringList plurals =
        u"mondays tuesdays wednesdays thursdays fridays saturdays sundays"_s.split(u' ');
    const qsizetype day = weekdays().indexOf(word.left(3));
    return day >= 0 && plurals.at(day).startsWith(word) ? day : -1;
}

// Empty if the word is not a day or a range of days.
QStringList daysOf(const QString &word)
{
    static const QHash<QString, QString> ranges{{u"weekdays"_s, u"mon-fri"_s},
                                                {u"weekends"_s, u"sat-sun"_s},
                                                {u"weekend"_s, u"sat-sun"_s},
                                                {u"daily"_s, u"mon-sun"_s}};
    const QStringList ends = ranges.value(word, word).split(u'-');
    const qsizetype first = dayNumber(ends.first());
    const qsizetype last = dayNumber(ends.last());
    // `mon-mon` could be one day or the whole week.
    if (first < 0 || last < 0 || ends.size() != (first == last ? 1 : 2))
        return {};
    QStringList days{weekdays().at(first)};
    for (qsizetype day = first; day != last;) {
        day = (day + 1) % weekdays().size();
        days.append(weekdays().at(day));
    }
    return days;
}

Expansion expandDays(const yaml::Node &scalar)
{
    if (weekdays().contains(scalar.text()))
        return yaml::Node();
    static const QRegularExpression dash(uR"(\s*[-\x{2013}]\s*|\s+to\s+)"_s);
    static const QRegularExpression separator(uR"([,\s]+)"_s);
    QList<yaml::Node> entries;
    for (const QString &word :
         scalar.text().toLower().replace(dash, u"-"_s).split(separator, Qt::SkipEmptyParts)) {
        const QStringList days = daysOf(word);
        if (days.isEmpty())
            return scalar; // the rule instance.schedule reports it
        for (const QString &day : days)
            entries.append(yaml::derivedScalar(scalar, day));
    }
    return entries.isEmpty() ? scalar : yaml::derivedList(scalar, entries);
}

Expansion expandPublicKey(const yaml::Node &scalar)
{
    return scalar;
}

} // namespace

int mebibytesOf(const QString &text)
{
    static const QRegularExpression size(sizePattern);
    constexpr double largest = 64 << 20;
    const QRegularExpressionMatch match = size.match(text);
    const int steps = int(u"KMGTP"_s.indexOf(match.captured(2).toUpper())) - 1;
    const double mebibytes = std::ldexp(match.captured(1).toDouble(), 10 * steps);
    return mebibytes <= largest ? int(mebibytes) : 0;
}

const schema::Shorthand *sizeShorthand()
{
    static const schema::Shorthand shorthand{
        .expand = expandSize,
        .doc = Say::tr("It can have a unit: `20GB` is 20 GiB, and `1.5TB` is 1536 GiB."),
        .pattern = sizePattern};
    return &shorthand;
}

const schema::Shorthand *attachmentShorthand()
{
    static const schema::Shorthand shorthand{
        .expand = expandAttachment, .doc = Say::tr("`[data]` means `[{name: data}]`."), .key = u"name"_s};
    return &shorthand;
}

const schema::Shorthand *backupShorthand()
{
    static const schema::Shorthand shorthand{
        .expand = expandBackup,
        .doc = Say::tr(
            "Instead of a mapping, write `true` or `daily`, `false`, or `hourly` or `weekly` (EBS only)."),
        .words = {u"true"_s, u"false"_s, u"daily"_s, u"hourly"_s, u"weekly"_s}};
    return &shorthand;
}

const schema::Shorthand *timeShorthand()
{
    static const schema::Shorthand shorthand{.expand = expandTime,
                                             .doc = Say::tr("`7pm` and `7:30 am` are accepted too.")};
    return &shorthand;
}

const schema::Shorthand *daysShorthand()
{
    static const schema::Shorthand shorthand{
        .expand = expandDays,
        .doc = Say::tr(
            "`Monday`, ranges such as `mon-fri`, `weekdays`, `weekends` and `daily` are accepted too."),
        .words = {u"weekdays"_s, u"weekends"_s, u"daily"_s}};
    return &shorthand;
}

const schema::Shorthand *publicKeyShorthand()
{
    static const schema::Shorthand shorthand{.expand = expandPublicKey,
                                             .doc = Say::tr("One key needs no brackets.")};
    return &shorthand;
}

} // namespace csis::model
