// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/usagehistory.h"
#include "core/config/projectedit.h"
#include "core/meta/records.h"
#include "core/operations/userlist.h"

#include <QCoreApplication>

namespace csis::operations {

/// Checks a list of people against a project, and makes the one edit that adds them all.
class UserAddition
{
    Q_DECLARE_TR_FUNCTIONS(csis::operations::UserAddition)

public:
    /// The keys of an account that is not in `published` are left out, so fetch them before addTo().
    UserAddition(const config::Configuration &project, const meta::MetaState &meta, const UserList &list,
                 const rules::PublishedKeys &published);

    /// The new users, with all their keys.
    const QList<NewUser> &users() const { return m_users; }
    /// What is wrong with the rows, apart from what the sites have answered.
    const QStringList &problems() const { return m_problems; }
    const QStringList &fetchProblems() const { return m_fetchProblems; }
    const QStringList &notes() const { return m_notes; }
    /// A line for each key, with its user, its fingerprint and its site.
    const QStringList &fingerprints() const { return m_fingerprints; }

    /// In a project with separate files, the users also join `group` unless it is empty.
    void addTo(config::ProjectEdit &edit, const QString &file, const QString &group) const;
    /// Names the row that has caused a problem in the edited project.
    QString explain(const Diagnostic &problem, const config::Configuration &edited) const;

private:
    void take(NewUser user, const rules::PublishedKeys &published);
    QStringList takeKeys(NewUser &user, const rules::PublishedKeys &published);

    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    QList<NewUser> m_users;
    QHash<QString, int> m_rowOfName;
    QSet<QString> m_fetchErrors;
    QStringList m_problems;
    QStringList m_fetchProblems;
    QStringList m_notes;
    QStringList m_fingerprints;
};

/// The group that a new user most likely joins: the first that has an image.
QString usualGroup(const config::Configuration &project);

/// Gives new users a uid that nobody else has or has had, because a removed user's files keep theirs.
class UidChooser
{
public:
    UidChooser(const config::Configuration &project, const meta::MetaState &meta);

    /// The `uid` to write in a new user's entry. It is empty if the one that their name implies will do.
    QString take(const QString &name);

private:
    const config::Configuration &m_project;
    aws::UsageHistory m_history;
    QSet<int> m_taken;
};

} // namespace csis::operations
