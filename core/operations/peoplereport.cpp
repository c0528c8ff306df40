// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/peoplereport.h"

#include <QJsonArray>
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

QJsonValue timeOrNull(const QDateTime &time)
{
    return time.isValid() ? QJsonValue(time.toUTC().toString(Qt::ISODate)) : QJsonValue();
}

QDateTime isoTimeIn(const QJsonValue &value)
{
    return QDateTime::fromString(value.toString(), Qt::ISODate);
}

std::optional<qint64> amountIn(const QString &word)
{
    bool isNumber = false;
    const uint number = word.toUInt(&isNumber);
    return isNumber ? std::optional<qint64>(number) : std::nullopt;
}

} // namespace

std::optional<PeopleReport> PeopleReport::fromInstance(const QJsonValue &json)
{
    constexpr qint64 bytesPerMiB = qint64(1) << 20;
    PeopleReport report{isoTimeIn(json["time"_L1]), isoTimeIn(json["since"_L1]), {}};
    if (!report.time.isValid())
        return std::nullopt;
    const auto minutesAgo = [&](const QString &word) {
        const std::optional<qint64> minutes = amountIn(word);
        return minutes ? report.time.addSecs(-*minutes * 60) : QDateTime();
    };
    for (const QJsonValue row : json["rows"_L1].toArray()) {
        const QStringList words = row.toString().split(u' ');
        report.people.insert(
            words.first(),
            {minutesAgo(words.value(1)),
             amountIn(words.value(2)).transform([](qint64 mebibytes) { return mebibytes * bytesPerMiB; }),
             minutesAgo(words.value(3)), words.value(4) == u's' ? json["shared"_L1].toString() : QString()});
    }
    return report;
}

std::optional<PeopleReport> PeopleReport::fromJson(const QJsonValue &json)
{
    if (!json.isObject())
        return std::nullopt;
    PeopleReport report{isoTimeIn(json["time"_L1]), isoTimeIn(json["recorded_since"_L1]), {}};
    for (const QJsonValue one : json["users"_L1].toArray()) {
        const QJsonValue bytes = one["home_bytes"_L1];
        report.people.insert(one["user"_L1].toString(),
                             {isoTimeIn(one["last_login"_L1]),
                              bytes.isDouble() ? std::optional(bytes.toInteger()) : std::nullopt,
                              isoTimeIn(one["home_measured"_L1]), one["shared_home"_L1].toString()});
    }
    return report;
}

QJsonObject PeopleReport::toJson() const
{
    QJsonArray users;
    for (const auto &[name, person] : people.asKeyValueRange()) {
        QJsonObject user{{u"user"_s, name},
                         {u"last_login"_s, timeOrNull(person.lastLogin)},
                         {u"home_bytes"_s, person.homeBytes ? QJsonValue(*person.homeBytes) : QJsonValue()},
                         {u"home_measured"_s, timeOrNull(person.measured)}};
        if (!person.sharedHome.isEmpty())
            user.insert("shared_home"_L1, person.sharedHome);
        users.append(user);
    }
    return {{u"time"_s, timeOrNull(time)}, {u"recorded_since"_s, timeOrNull(since)}, {u"users"_s, users}};
}

} // namespace csis::operations
