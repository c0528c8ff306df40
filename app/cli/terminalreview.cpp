// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalreview.h"

#include "app/cli/console.h"
#include "app/cli/terminalview.h"
#include "core/desk/changesummary.h"
#include "core/desk/reviewtext.h"
#include "workers/desk/reviewfiles.h"
#include "workers/runs/answers.h"

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {

void TerminalReview::show(const events::Event &event)
{
    m_builder.addEvent(event);
    if (const auto *plan = event.as<events::Plan>(); plan && !plan->path.isEmpty())
        m_builder.setPlanDetails(plan->root, desk::readPlanDetails(plan->path));
    if (const auto *answer = event.as<events::Answer>();
        answer && answer->answer == events::Answer::Choice::No)
        m_approval.reset();
    if (const auto *finished = event.as<events::RunFinished>();
        finished && finished->exit == 0 && m_builder.started().options.stopsAtGate())
        printSummary(m_builder.build());
    if (const auto *question = event.as<events::Ask>(); question && !question->root.isEmpty())
        ask(*question);
    else
        events::deliver(event, m_view);
}

void TerminalReview::ask(const events::Ask &question)
{
    const desk::Review review = m_builder.build();
    if (m_approval && m_approval->cover(question, review) && !m_answers.hasInput()) {
        m_view.message(tr("%1: its plan is within the change that you approved").arg(question.root));
        m_answers.approveNext();
        return;
    }
    printSummary(review);
    events::Ask shown = question;
    m_approval.reset();
    if (::isatty(STDIN_FILENO)) {
        m_approval.emplace(review);
        m_approval->cover(question, review);
        QStringList roots{question.root};
        for (const desk::SummaryLine &line : review.summary)
            roots.append(line.applied || !line.isApplicable ? question.root : line.root);
        roots.removeDuplicates();
        shown.root = roots.join(u", "_s);
        if (roots.size() > 1)
            m_view.message(tr("A later plan asks again if it goes beyond this summary."));
    }
    m_view.take(shown);
}

void TerminalReview::printSummary(const desk::Review &review)
{
    QStringList lines;
    for (const desk::SummaryLine &line : review.summary) {
        if (!line.applied)
            lines.append(desk::ChangeSummary::text(line));
    }
    if (lines.isEmpty())
        return;
    lines += review.access;
    for (const QString &warning : review.warnings)
        lines.append(tr("Note: %1").arg(warning));
    lines.append(desk::ReviewText::costSummary(review));
    m_view.message({});
    m_view.message(tr("Summary:"));
    for (const QString &line : std::as_const(lines))
        m_view.message(u"  "_s + line);
}

} // namespace csis::cli
