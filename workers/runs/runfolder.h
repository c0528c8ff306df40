// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QFile>

namespace csis::runs {

/// The folder that one run leaves behind: .csis/runs/<run id>/ with events.jsonl, one log a step, plans, verdicts and
/// summary.json. Only its owner may read it.
class RunFolder
{
public:
    /// Makes the folder of a run, and .csis/ with a .gitignore of its own. Error: "run.unwritable".
    static Result<RunFolder> make(const QString &treeRoot, const QString &runId);

    /// Makes the folder of a run in any directory. Error: "run.unwritable".
    static Result<RunFolder> makeIn(const QString &directory, const QString &runId);

    QString path() const { return m_path; }
    QString file(const QString &name) const { return m_path + u'/' + name; }
    QString log(const QString &step) const { return file(step + QStringLiteral(".log")); }

    /// Writes a file that only its owner may read.
    Result<void> write(const QString &name, const QByteArray &bytes) const;

private:
    explicit RunFolder(QString path) : m_path(std::move(path)) {}
    QString m_path;
};

/// Makes <tree>/.csis, which only its owner can enter and git ignores. Error: "run.unwritable".
Result<QString> makePrivateFolder(const QString &treeRoot);

/// Where the runs of stateless root modules are kept, because nothing may be written to their own folders.
QString statelessRunsDirectory();

} // namespace csis::runs
