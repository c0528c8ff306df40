// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/envelope.h"
#include "core/statestore/lockrecord.h"
#include "core/statestore/storage.h"

#include <QJsonArray>

/// What a store contains, in the form that the API, `--json` and Studio share.
namespace csis::statestore {

/// The version name of the state that clients read.
inline constexpr QLatin1StringView currentVersion("current");

class AccessRules;

struct VersionSummary
{
    QString name;
    QString serial; ///< a string, because it can need 64 unsigned bits; empty if unknown
    QString lineage;
    QString writtenAt;
    QString writtenBy;

    static VersionSummary fromHeader(const QString &name, const StateHeader &header);
    static VersionSummary fromJson(const QJsonObject &json);
    QJsonObject toJson() const;
};

struct LockSummary
{
    QString id; ///< empty if the state is not locked
    QString who;
    QString operation;
    QString created;

    static LockSummary fromRecord(const LockRecord &record);
    static LockSummary fromJson(const QJsonObject &json);
    QJsonObject toJson() const;
};

struct StateSummary
{
    QString id;
    QString path; ///< empty for a file imported from terraform-backend that has not been rewritten
    bool isDeleted = false;
    VersionSummary latest; ///< has no name before the first write
    LockSummary lock;
    bool isLost = false; ///< missing, although nobody deleted it

    static StateSummary fromJson(const QJsonObject &json);
    QJsonObject toJson() const;
};

/// Every state that exists, is locked or can be undeleted, sorted by path.
QList<StateSummary> listStates(Storage &storage);

/// True if there is a state or a version of one.
bool hasStates(const Storage &storage);

struct VerifyReport
{
    int files = 0;
    QMap<QString, QString> problems; ///< by file name
    QStringList damagedVersions;     ///< those of the files that are earlier versions and beyond repair
};

/// Decrypts and parses every state and version, parses every lock, and reports what the next two functions
/// do.
VerifyReport verifyStorage(const Storage &storage, const KeyRing &keys, QByteArrayView idSecret);
/// Describes each state whose path does not hash to its ID, by file name.
QMap<QString, QString> statesOfAnotherSecret(const Storage &storage, const KeyRing &keys,
                                             QByteArrayView idSecret);
/// Describes each state that is missing although nobody deleted it, by file name.
QMap<QString, QString> lostStates(const Storage &storage);
/// Describes each state that no user can read under its path.
QStringList unreachableStates(Storage &storage, const AccessRules &rules, bool upperCase);

/// Removes the byte-for-byte copies of versions that earlier releases left after an interrupted write.
Result<void> removeDuplicateVersions(Storage &storage);
/// Moves the report's damaged versions to damaged/, and returns their names.
Result<QStringList> quarantineVersions(Storage &storage, const VerifyReport &report);

template<class T> QJsonArray toJsonArray(const QList<T> &items)
{
    QJsonArray array;
    for (const T &item : items)
        array.append(item.toJson());
    return array;
}

template<class T> QList<T> fromJsonArray(const QJsonValue &array)
{
    QList<T> items;
    for (const auto &item : array.toArray())
        items.append(T::fromJson(item.toObject()));
    return items;
}

} // namespace csis::statestore
