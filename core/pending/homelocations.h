// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/pendingchanges.h"

#include <QCoreApplication>

namespace csis::pending {

/// Finds and describes where the home directories of people who lose their accounts are.
class HomeLocations
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::HomeLocations)

public:
    HomeLocations(const config::Configuration &project, const meta::MetaState &meta,
                  const PendingChanges &pending)
        : m_project(project), m_meta(meta), m_pending(pending)
    {
    }

    /// The files are where the last apply put them, so the YAML counts only before an instance's launch.
    QList<events::HomeLocation> find(const QString &instance, const QStringList &users) const;

    /// One sentence for each kind of location. Without a location, it only says that the files are kept.
    static QStringList sentences(const QList<events::HomeLocation> &homes);

private:
    QMap<QString, QString> storagesByMountPoint(const QString &instance) const;
    events::HomeLocation locationOf(const QString &instance, const QString &storage) const;
    static QString sentence(events::HomeLocation::Kind kind, bool isEndangered, const QStringList &names);

    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    const PendingChanges &m_pending;
};

} // namespace csis::pending
