// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"

#include <QMap>

namespace csis::lifecycle {

/// Where one version of the YAML files declares a storage or an instance.
struct Declaration
{
    QString file;
    qsizetype index = 0; ///< in the file's list
    QStringList earlierNames = {};
};
using Declarations = QMap<model::ItemRef, Declaration>;

/// The entries in a project's files, as written, without those that have `state: destroyed`. Files by path.
Declarations declarationsIn(const QMap<QString, QByteArray> &files);

/// In place of a file's name: the whole configuration.
inline constexpr QLatin1StringView allFiles{"."};

/// The last time that a run in this checkout found an entry together with its resource.
struct Sighting
{
    QString id;
    QString file;    ///< empty if an overlay declared it
    QString stamp;   ///< LineOfWork::stampOf() that file
    QString head;    ///< the commit that was checked out
    QString logMark; ///< the newest entry of the reflog

    friend bool operator==(const Sighting &, const Sighting &) = default;
};
using Sightings = QMap<model::ItemRef, Sighting>;

/// The versions of the files that led to a checkout. A version is a commit, or the empty string for the files
/// on disk. One that cannot be read has no parents and no declarations.
class LineOfWork
{
public:
    virtual ~LineOfWork() = default;

    /// Whether git manages the project's files.
    virtual bool isTracked() = 0;
    virtual QStringList parentsOf(const QString &version) = 0;
    virtual Declarations declarationsOf(const QString &version) = 0;
    /// The aws::resourceId() in the meta-state of a commit; empty if the item was not deployed. For a
    /// revocation, its run.
    virtual QString recordedId(const QString &commit, const model::ItemRef &item) = 0;
    /// In seconds since the epoch.
    virtual qint64 timeOf(const QString &commit) = 0;
    /// Changes whenever git writes the file, and never through an edit.
    virtual QString stampOf(const QString &file) = 0;
    /// The commits that were made in this checkout after a Sighting::logMark.
    virtual QStringList commitsSince(const QString &logMark) = 0;
    /// Whether `git reset` moved HEAD and left the file as it was, so that their difference is no edit.
    virtual bool isLeftByReset(const QString &file) = 0;
};

} // namespace csis::lifecycle
