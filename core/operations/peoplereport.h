// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QMap>

#include <optional>

namespace csis::operations {

/// When people last used an instance, and how large their homes are. It is never committed.
struct PeopleReport
{
    struct Person
    {
        QDateTime lastLogin = {}; ///< when they were last logged in; invalid if not since `since`
        std::optional<qint64> homeBytes = {};
        QDateTime measured = {};
        QString sharedHome = {}; ///< identifies the EFS directory that has the home; empty on a volume

        bool operator==(const Person &) const = default;
    };

    QDateTime time;
    QDateTime since;              ///< when the instance began to record logins; invalid if it has not
    QMap<QString, Person> people; ///< nothing is known about those who are missing

    /// Reads `people` of an instance's report, which reconciler/presence.py writes.
    static std::optional<PeopleReport> fromInstance(const QJsonValue &json);
    static std::optional<PeopleReport> fromJson(const QJsonValue &json);
    QJsonObject toJson() const;

    bool operator==(const PeopleReport &) const = default;
};

} // namespace csis::operations
