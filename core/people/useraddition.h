// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/usagehistory.h"
#include "core/config/projectedit.h"
#include "core/lifecycle/accounthistory.h"
#include "core/people/userlist.h"

#include <QCoreApplication>

namespace csis::people {

/// Checks people against a project, and makes the one edit that adds them all. Someone with a row was only
/// listed, whereas someone without one was asked for by name.
class UserAddition
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::UserAddition)

public:
    /// The keys of an account that is not in `published` are left out, so fetch them before addTo().
    /// `otherTarget` has the records of the target that `meta` does not describe.
    UserAddition(const config::Configuration &project, const meta::MetaState &meta, const UserList &list,
                 const rules::PublishedKeys &published, const meta::MetaState &otherTarget = {});

    /// The new users, with all their keys.
    const QList<NewUser> &users() const { return m_users; }
    /// The users who exist, with the keys that they gain.
    const QList<NewUser> &gainers() const { return m_gainers; }
    bool isEmpty() const { return m_users.isEmpty() && m_gainers.isEmpty(); }
    /// The accounts whose keys are needed. Those of people who are skipped are not.
    const QList<rules::KeyAccount> &accounts() const { return m_accounts; }
    /// Whether someone could get the files of another person, so that UserList::restored decides.
    bool reusesLogin() const { return m_reusesLogin; }
    /// What is wrong with the rows, apart from what the sites have answered.
    const QStringList &problems() const { return m_problems; }
    const QStringList &fetchProblems() const { return m_fetchProblems; }
    /// What concerns former users and revoked keys, which matters more than the notes.
    const QStringList &warnings() const { return m_warnings; }
    const QStringList &notes() const { return m_notes; }
    /// A line for each key, with its user, its fingerprint and its site.
    const QStringList &fingerprints() const { return m_fingerprints; }

    /// In a project with separate files, the new users also join `group` unless it is empty.
    void addTo(config::ProjectEdit &edit, const QString &file, const QString &group) const;
    /// Names the rows that have caused errors in the edited project.
    QStringList explain(const QList<Diagnostic> &errors, const config::Configuration &edited) const;

private:
    void take(NewUser user, const rules::PublishedKeys &published);
    void takeKeys(NewUser &user, const rules::PublishedKeys &published);
    void takeDeclared(NewUser user, const model::User &declared, bool isComplete);
    void takeNew(const NewUser &user, bool isComplete);
    bool admitFormer(const NewUser &user);
    void noteSkipped();
    void addFingerprints(const NewUser &user);
    const model::User *renamedFrom(const QString &name) const;
    bool wasRemoved(const QString &name) const;
    bool isAskedFor(const NewUser &user) const { return user.row == 0 || m_restored.contains(user.name); }

    const config::Configuration &m_project;
    const meta::MetaState &m_meta;
    lifecycle::AccountHistory m_history;
    aws::UsageHistory m_usage;
    QStringList m_restored;
    QList<NewUser> m_users;
    QList<NewUser> m_gainers;
    QList<rules::KeyAccount> m_accounts;
    QStringList m_skipped;
    QStringList m_unchanged;
    bool m_reusesLogin = false;
    QHash<QString, int> m_rowOfName;
    QHash<QString, QString> m_siteOfKey; ///< for the user who is being taken
    QSet<QString> m_fetchErrors;
    QStringList m_problems;
    QStringList m_fetchProblems;
    QStringList m_warnings;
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

} // namespace csis::people
