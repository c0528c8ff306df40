// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/lineofwork.h"
#include "core/meta/records.h"
#include "workers/process/git.h"

namespace csis::runs {

/// A project directory's line of work, read from git when it is first needed. Every call may block.
class GitLineOfWork : public lifecycle::LineOfWork
{
public:
    /// `files` are those on disk. `revisions` are read in addition to the ancestors of HEAD.
    GitLineOfWork(process::Git git, QMap<QString, QByteArray> files, QStringList revisions = {});

    bool isTracked() override { return m_isTracked; }
    QStringList parentsOf(const QString &version) override;
    lifecycle::Declarations declarationsOf(const QString &version) override;
    QString recordedId(const QString &commit, const model::ItemRef &item) override;
    qint64 timeOf(const QString &commit) override { return commits().value(commit).time; }
    QString stampOf(const QString &file) override;
    QStringList commitsSince(const QString &logMark) override;
    bool isLeftByReset(const QString &file) override;

    /// A sighting of an entry in `file` at this moment, without its ID.
    lifecycle::Sighting sightingIn(const QString &file);
    /// An item's entry in the newest commit that has one, with its comments; empty if none has.
    QString lastEntryOf(const model::ItemRef &item);
    /// The same for all commits that have the same configuration; empty if the commit cannot be read.
    QString configurationId(const QString &commit)
    {
        return commits().value(commit).objects.join(u' ').trimmed();
    }
    QMap<QString, QByteArray> filesOf(const QString &commit) { return filesOf(commits().value(commit)); }

private:
    struct Commit
    {
        QStringList parents;
        qint64 time = 0;
        QStringList objects; ///< of the paths of the configuration
        QString metaState;
    };
    struct LogEntry
    {
        QString commit;
        qint64 time = 0;
        QString action;
        QString mark;
    };

    QStringList lines(const QStringList &arguments, const QString &input = {}) const;
    void readIndex();
    const QHash<QString, Commit> &commits();
    QMap<QString, QByteArray> filesOf(const Commit &commit) const;

    process::Git m_git;
    QMap<QString, QByteArray> m_files;
    QStringList m_revisions;
    bool m_isTracked = false;
    bool m_isReadable = true;
    QStringList m_heads; ///< several during a merge
    QHash<QString, QString> m_stamps;
    QList<LogEntry> m_reflog; ///< newest first
    std::optional<QHash<QString, Commit>> m_commits;
    QStringList m_newestFirst;
    QHash<QStringList, lifecycle::Declarations> m_declarations; ///< by Commit::objects
    QHash<QString, meta::MetaState> m_metaStates;
};

} // namespace csis::runs
