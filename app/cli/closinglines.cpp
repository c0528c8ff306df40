// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/closinglines.h"

#include "app/cli/console.h"
#include "app/cli/problemtext.h"
#include "core/base/remedies.h"
#include "core/runreview/reviewtext.h"
#include "workers/process/hints.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// Empty for a remedy that is an edit.
QString commandOfRemedy(const Remedy &remedy)
{
    if (remedy.task == task::getChanges)
        return u"git pull"_s;
    if (remedy.arguments.isEmpty())
        return {};
    if (remedy.kind == Remedy::Kind::Command || remedy.kind == Remedy::Kind::Bootstrap)
        return process::hints().command(remedy.arguments);
    return plainCommandLine(QCoreApplication::arguments().mid(1) + remedy.arguments);
}

// Its advice explains the cause.
bool isFailedStep(const runreview::RunBlock &block)
{
    return block.isFailure() && !block.step.isEmpty();
}

QStringList commandsOfBlock(const runreview::RunBlock &block)
{
    QStringList steps;
    for (const runreview::Remedy &remedy : block.remedies) {
        if (const QString command = commandOfRemedy(remedy); !command.isEmpty())
            steps.append(u"%1: `%2`"_s.arg(remedy.title, command));
    }
    return steps;
}

} // namespace

void ClosingLines::addReason(const QString &reason)
{
    const QMutexLocker lock(&m_reportedMutex);
    m_reported.append(reason);
}

void ClosingLines::take(const Diagnostic &problem)
{
    if (problem.severity == Severity::Error)
        m_errors[problem.message].append(problem);
}

bool ClosingLines::isNew(const QString &text)
{
    const bool wasShown = has(text);
    m_shown.insert(text);
    return !wasShown;
}

void ClosingLines::showGate(const runreview::Review &review, const runreview::RunBlock &block)
{
    QStringList titles;
    for (const runreview::ItemChanges &item : review.items) {
        if (item.blocked && item.root == block.root)
            titles.append(runreview::ReviewText::item(item.item));
    }
    m_view.message(titles.isEmpty() ? block.title : tr("Blocked by the gate: %1").arg(titles.join(u", "_s)),
                   TerminalView::Color::Red);
}

QStringList ClosingLines::newReasons(const runreview::RunBlock &block)
{
    if (isFailedStep(block))
        return isNew(block.title) ? QStringList{(QStringList{block.title} + block.advice).join(u": "_s)}
                                  : QStringList();
    QStringList lines;
    for (qsizetype i = 0; i < block.reasons.size(); ++i) {
        const QString &reason = block.reasons.at(i);
        if (!isNew(reason))
            continue;
        if (m_errors.contains(reason)) {
            for (const Diagnostic &error : std::as_const(m_errors[reason]))
                lines.append(problemText(error, m_project));
            continue;
        }
        // A message goes on from its sentence to its commands, which have lines of their own here.
        const QString sentence = block.sentences.value(0);
        const bool hasCommands = block.root.isEmpty() && !sentence.isEmpty() && reason.startsWith(sentence) &&
                                 !commandsOfBlock(block).isEmpty();
        lines.append((hasCommands ? sentence : reason) +
                     (i < block.rules.size() ? u" [%1]"_s.arg(block.rules.at(i)) : QString()));
    }
    return lines;
}

void ClosingLines::show(const runreview::Review &review)
{
    QStringList reasons;
    QStringList steps;
    for (const runreview::RunBlock &block : review.blocks) {
        const QStringList news = newReasons(block);
        if (news.isEmpty())
            continue;
        reasons += news;
        if (!block.root.isEmpty())
            showGate(review, block);
        const QString usualStep =
            !block.step.isEmpty() && isNew(block.step) ? m_view.showFailure(block.step) : QString();
        const QStringList advice =
            (isFailedStep(block) ? QStringList() : block.advice) + commandsOfBlock(block);
        steps += advice.isEmpty() ? QStringList{usualStep} : advice;
    }
    const QMutexLocker lock(&m_reportedMutex);
    std::ranges::copy_if(m_reported, std::back_inserter(reasons),
                         std::bind_front(&ClosingLines::isNew, this));
    steps.removeDuplicates();
    steps.removeAll(QString());
    if (steps.isEmpty() && !reasons.isEmpty())
        steps.append(tr("Fix the cause and run again."));
    for (const QString &reason : std::as_const(reasons))
        m_view.message(tr("Reason: %1").arg(reason), TerminalView::Color::Red);
    for (const QString &step : std::as_const(steps))
        m_view.message(tr("Next: %1").arg(step));
}

} // namespace csis::cli
