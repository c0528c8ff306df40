// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/people/useraddition.h"

namespace csis::people {

/// What the user has asked an import to do.
struct ImportRequest
{
    UserList list;
    QString group = {};       ///< of a project in separate files
    QStringList removed = {}; ///< those of the absent users who are to be removed
    rules::PublishedKeys published = {};
};

/// The project that people are imported into.
struct ImportTarget
{
    /// What the validation of some edits has found.
    struct Trial
    {
        QList<Diagnostic> newErrors;
        config::ConfigurationPtr project; ///< null if it does not load
    };

    config::Loaded loaded;
    QMap<QString, QByteArray> files;
    meta::MetaState meta;
    meta::MetaState otherTarget = {};
    /// Without it, the rows are only checked, which is much faster, and no edits are made.
    std::function<Result<Trial>(const QList<FileEdit> &edits)> validate = {};
};

/// What an import would do, for Studio's table and for `add user`. The edits leave the bad rows out.
struct UserImport
{
    Q_DECLARE_TR_FUNCTIONS(csis::people::UserImport)

public:
    QList<RowResult> rows = {};   ///< of the list
    QList<RowResult> absent = {}; ///< the users who are not on it, except administrators and service accounts
    QStringList problems = {};    ///< these prevent the whole import
    QStringList notes = {};       ///< UserAddition::notes()
    QStringList consequences = {}; ///< of the removals
    QList<rules::KeyAccount> accounts = {};
    QList<FileEdit> edits = {};

    static UserImport plan(const ImportTarget &target, const ImportRequest &request);

    QStringList namesWith(RowResult::Status status) const;
    int count(RowResult::Status status) const { return int(namesWith(status).size()); }
    /// Whether someone could be on the list although they count as absent.
    bool hasNamelessBadRow() const { return namesWith(RowResult::Status::Bad).contains(QString()); }
    /// As in "30 rows: 28 new, 1 duplicate, 1 bad."
    QString summary() const;

private:
    void findAbsent(const config::Configuration &project, const ImportRequest &request,
                    const QSet<QString> &listed);
    Result<void> makeEdits(const ImportTarget &target, const QString &group, UserAddition &addition);
};

} // namespace csis::people
