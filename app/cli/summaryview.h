// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/terminalview.h"

#include <QSet>

namespace csis::cli {

/// Prints the changes of a run that are not applied yet, with their cost.
class SummaryView
{
public:
    /// It prints the rows that Studio shows, and if `isVerbose` also their resources.
    SummaryView(TerminalView &view, bool isVerbose) : m_view(view), m_isVerbose(isVerbose) {}

    void show(const runreview::Review &review);
    /// After the first call, only what a later plan has added.
    void showNews(const runreview::Review &review);
    /// What the run has skipped, unless a summary has said so.
    void showSkipped(const runreview::Review &review);
    /// The user has seen and confirmed them already.
    void omitDeletions() { m_omitsDeletions = true; }

private:
    QStringList linesOf(runreview::ChangeRow row, const runreview::Review &review);
    QStringList newlySkipped(runreview::Review review);

    TerminalView &m_view;
    bool m_isVerbose;
    QSet<QString> m_shownLines; ///< each after the title of its row
    bool m_omitsDeletions = false;
    QSet<model::ItemRef> m_shown;
    qsizetype m_skippedShown = 0;
};

} // namespace csis::cli
