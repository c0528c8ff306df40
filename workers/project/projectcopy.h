// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "workers/providers/socketfolder.h"

namespace csis::runs {

/// A temporary stand-in for a project, for work that must not write to it or wait for its locks. Meta-state
/// and the modules are copied, the directories that runs write start empty, and everything else is a link to
/// the original. Only this user can enter it. It is removed with the object, or by the next plan if the
/// program was killed.
class ProjectCopy
{
public:
    /// Error: "copy.unwritable".
    static Result<ProjectCopy> create(const config::Configuration &configuration);

    ProjectCopy(ProjectCopy &&other) noexcept;
    ProjectCopy &operator=(ProjectCopy &&) = delete;
    ~ProjectCopy();

    const QString &root() const { return m_root; }

private:
    ProjectCopy(providers::SocketFolder scratch, QString root);

    providers::SocketFolder m_scratch;
    QString m_root;
};

/// Copies a file or a directory, if it exists, except for the entries with a name in `skipped`. Links are
/// followed, and no file is overwritten. Error: "copy.unwritable".
Result<void> copyEntry(const QString &from, const QString &to, const QStringList &skipped = {});

} // namespace csis::runs
