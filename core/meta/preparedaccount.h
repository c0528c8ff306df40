// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/applied.h"

#include <tuple>

namespace csis::meta {

/// The section of applied.yaml that has a PreparedAccount for each runtime.
inline constexpr QLatin1StringView accountsSection{"accounts"};

/// What a project has set up in the account of one runtime. Each backend of that runtime stores a copy.
struct PreparedAccount
{
    using Settings = QMap<QString, QString>; ///< by YAML key; a secret is stored encrypted

    Settings settings;
    QMap<QString, Settings> roles; ///< what each instance role may use
    QStringList unmanaged;         ///< the roles and buckets that somebody else created
    /// These three are not among the settings, because an earlier version would take them for pending
    /// changes.
    QString project; ///< the ID in the resources' tag; empty if no plan has set it
    QString uuid;
    bool lendsEndpoints = false; ///< they are kept and billed only for the instances of others
    qint64 revision = 0;         ///< counts the changes; 0 if the settings were only found in effect
    QString run;                 ///< this and the next three: of the last change
    QString at;
    QString who;
    QString commit;
    bool isUnseen = false; ///< this checkout's history lacks that change; no backend stores this
    QList<Revocation> revoked;
    QMap<QString, QString> restored; ///< when each revoked location or policy was last given back

    bool isEmpty() const { return settings.isEmpty() && roles.isEmpty(); }
    bool isNewerThan(const PreparedAccount &other) const
    {
        return std::tie(revision, at) > std::tie(other.revision, other.at);
    }

    friend bool operator==(const PreparedAccount &, const PreparedAccount &) = default;
};

/// `applied` is the record of applied.yaml, or a backend's share of it.
QMap<QString, PreparedAccount> preparedAccounts(const yaml::Record &applied);
QMap<QString, PreparedAccount> preparedAccounts(const MetaState &meta);

/// `applied` with this entry.
yaml::Record withAccount(yaml::Record applied, const QString &runtime, const PreparedAccount &account);
yaml::Record withAccount(yaml::Record applied, const QString &runtime, const yaml::Record &entry);

} // namespace csis::meta
