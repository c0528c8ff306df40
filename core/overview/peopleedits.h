// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/projectedit.h"
#include "core/meta/records.h"

#include <QCoreApplication>
#include <QDate>

namespace csis::overview {

/// Edits the entries of several declared users at once, in either layout.
class PeopleEdits
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::PeopleEdits)

public:
    PeopleEdits(const config::Loaded &loaded, const QMap<QString, QByteArray> &texts, QStringList names);

    /// An invalid day removes the key.
    Result<QList<FileEdit>> setLastDay(QDate day);
    /// With separate files, they become administrators of the groups that they are members of.
    Result<QList<FileEdit>> giveSudo();
    /// Also that of single instances. They stay in their groups.
    Result<QList<FileEdit>> takeSudo();
    /// A key that a user has already is left out.
    Result<QList<FileEdit>> addKeys(const QStringList &keys);

    /// Who gains or loses a login or sudo between two versions of a project, in sentences.
    static QStringList accessChanges(const config::Configuration &before, const config::Configuration &after,
                                     const meta::MetaState &meta);

private:
    QList<const model::User *> users() const;
    void removeNamesFrom(const model::ItemRef &item, QStringView key, const QStringList &entries);

    config::ProjectEdit m_edit;
    const config::Configuration &m_project = *m_edit.loaded().configuration;
    QStringList m_names;
};

} // namespace csis::overview
