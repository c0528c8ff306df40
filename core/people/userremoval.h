// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"
#include "core/meta/records.h"

#include <QCoreApplication>

namespace csis::people {

/// Makes the one edit that removes users, and says what follows from it.
class UserRemoval
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::UserRemoval)

public:
    /// `meta` has its declared moves, and `names` are those of declared users.
    UserRemoval(config::Loaded loaded, meta::MetaState meta, QStringList names);

    /// Deletes their entries and every mention of them.
    Result<QList<FileEdit>> edits(const config::TextOf &text) const;
    /// When their access ends, where their files stay, and what is left without anyone.
    QStringList consequences() const;

    /// Those of `names` that a class list or a wide selection should spare.
    static QStringList administratorsAmong(const config::Configuration &project, const QStringList &names);

private:
    QStringList accessAndFiles() const;
    QStringList emptiedLists() const;
    bool empties(const QStringList &people) const;

    config::Loaded m_loaded;
    const config::Configuration &m_project = *m_loaded.configuration;
    meta::MetaState m_meta;
    QStringList m_names;
};

} // namespace csis::people
