// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"
#include "widgets/workspace/workspace.h"

#include <QHash>
#include <QObject>

#include <functional>

namespace csis::shell {

/// Supplies and applies the quick fixes for the problems that one view shows.
class QuickFixes : public QObject
{
    Q_OBJECT
public:
    explicit QuickFixes(Workspace *workspace);
    /// Sets the validation result that the view shows, which may be older than the workspace's.
    void setVerdict(const rules::VerdictPtr &verdict) { m_verdict = verdict; }
    FixSource source();
    void apply(const csis::Fix &fix);

private:
    void collect(const QList<Diagnostic> &problems, const FixSource::ThenCures &then);
    QList<Fix> operationsFor(const Diagnostic &problem);
    QList<Fix> adviceAt(int line);
    void reportOutdated();

    Workspace *m_workspace;
    rules::VerdictPtr m_verdict;
    QHash<QString, std::function<void()>>
        m_offered; ///< fixes that start an operation instead of editing text, by title
};

} // namespace csis::shell
