// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "widgets/workspace/workspace.h"

namespace csis::shell {

/// Notices that a configuration file has vanished from the disk, names the deployed items that it declared,
/// and offers to restore it.
class DeletedFiles : public QObject
{
    Q_OBJECT

public:
    explicit DeletedFiles(Workspace *workspace);

private:
    void compare();
    void report(const QString &file, const rules::Verdict &before);

    Workspace *m_workspace;
    rules::VerdictPtr m_previous;
    QStringList m_files; ///< at the time of `m_previous`
    QSet<QString> m_reported;
};

} // namespace csis::shell
