// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/terminalview.h"

#include <QSet>

namespace csis::cli {

/// Ends a blocked or failed run with its `Reason:` and `Next:` lines. Each line is printed once.
class ClosingLines
{
public:
    explicit ClosingLines(TerminalView &view) : m_view(view) {}

    /// A reason that the run has reported, and that its review may lack.
    void addReason(const QString &reason);
    void show(const runreview::Review &review);
    bool has(const QString &reason) const { return m_shown.contains(reason); }

    // For events::deliver().
    void take(const events::RunStarted &started) { m_project = started.tree; }
    void take(const Diagnostic &problem);

private:
    void showGate(const runreview::Review &review, const runreview::RunBlock &block);
    QStringList newReasons(const runreview::RunBlock &block);
    bool isNew(const QString &text);

    TerminalView &m_view;
    QString m_project;
    QMutex m_reportedMutex; ///< workers report from their own threads
    QStringList m_reported;
    QHash<QString, QList<Diagnostic>> m_errors; ///< by message
    QSet<QString> m_shown;
};

} // namespace csis::cli
