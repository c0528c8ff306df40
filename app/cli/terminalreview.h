// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/closinglines.h"
#include "app/cli/globaloptions.h"
#include "app/cli/runconsole.h"
#include "app/cli/summaryview.h"
#include "core/runreview/approval.h"
#include "core/runreview/reviewbuilder.h"
#include "workers/process/hints.h"

#include <QSet>

namespace csis::cli {

/// Tells a run by item on standard error: the summary that Studio shows, the question, the progress and the
/// next step. A terminal and a pipe get the same lines, and --verbose adds OpenTofu's output.
///
/// A person's approval also answers the questions that it covers. Answers that are piped or typed ahead
/// count for one root module each.
class TerminalReview
{
public:
    /// `console` must be open.
    TerminalReview(RunConsole &console, const GlobalOptions &global);
    ~TerminalReview() = default;
    Q_DISABLE_COPY_MOVE(TerminalReview)

    bool hasSaid(const QString &text) const { return m_view.hasSaid(text) || m_closing.has(text); }
    runs::Channels channels();
    void addNames(const config::Configuration &configuration, const meta::MetaState &meta)
    {
        m_builder.addNames(configuration, meta);
    }
    runreview::Review review() const { return m_builder.build(); }
    /// True if an apply would still change something.
    bool hasChanges() const;
    /// Ends a successful `plan` or `apply`. The argument is the command that applies such a plan.
    void showNextStep(const QStringList &apply);

    // For events::deliver().
    void take(const events::TargetChecked &target) { m_account = target.accounts.value(0); }
    void take(const events::StepsPlanned &planned);
    void take(const events::Gate &gate);
    void take(const events::StepStarted &started);
    void take(const events::Ask &question);
    void take(const events::Answer &answer);
    void take(const events::RunFinished &finished);

private:
    void show(const events::Event &event);
    void askToApply(const events::Ask &question);
    void showOutcome(const runreview::Review &now);

    RunConsole &m_console;
    bool m_isVerbose;
    bool m_isShown; ///< Studio shows the events instead
    TerminalView m_view{!m_isVerbose};
    SummaryView m_summary{m_view, m_isVerbose};
    ClosingLines m_closing{m_view};
    runreview::ReviewBuilder m_builder;
    events::Account m_account;
    QHash<QString, events::Step> m_steps;
    QSet<QString> m_passed; ///< the root modules whose changes have passed the gate, and have not begun
    std::optional<runreview::Approval> m_approval; ///< of the latest question, until the answer is no
};

} // namespace csis::cli
