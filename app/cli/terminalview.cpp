// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalview.h"

#include "app/cli/console.h"
#include "app/cli/streams.h"
#include "core/base/printable.h"
#include "workers/process/hints.h"

#include <QRegularExpression>

#include <sys/ioctl.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr auto clearLine = "\r\x1b[K"_L1;

int terminalWidth()
{
    winsize size{};
    return ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : 80;
}

// OpenTofu's errors if there are any, else the last lines. A CI job does not keep the log.
QStringList causeIn(const QString &output)
{
    constexpr qsizetype errorLines = 40;
    constexpr qsizetype lastLines = 12;
    static const QRegularExpression frame(u"^[╷│╵] ?"_s, QRegularExpression::MultilineOption);
    const QString text = printable(output).remove(frame);
    const qsizetype error = text.indexOf("Error: "_L1);
    const QStringList lines = text.mid(qMax(error, 0)).split(u'\n', Qt::SkipEmptyParts);
    return error >= 0 ? lines.mid(0, errorLines) : lines.last(qMin(lastLines, lines.size()));
}

QString nextStepAfter(events::StepKind kind, const QString &output)
{
    if (output.contains("acquiring the state lock"_L1))
        return tr("Wait for the other run, and run again.");
    if (kind == events::StepKind::Init && output.contains("-upgrade"_L1))
        return tr("Run again with --upgrade-providers.");
    if (kind == events::StepKind::Apply)
        return tr("Fix the cause and apply again. The next run continues from what was completed.");
    return {};
}

} // namespace

TerminalView::TerminalView(bool isOnlyOutput)
    : m_isOnlyOutput(isOnlyOutput),
      m_redraws(isOnlyOutput && Streams::current().isTerminal && qgetenv("TERM") != "dumb"),
      m_colors(m_redraws && qEnvironmentVariableIsEmpty("NO_COLOR"))
{
}

void TerminalView::message(const QString &text, Color color)
{
    const QMutexLocker lock(&m_messagesMutex);
    m_messages.append(text);
    const QString plain = printable(process::filled(text));
    complain((m_redraws ? QString(clearLine) : QString()) +
             (m_colors && color != Color::None
                  ? u"\x1b[%1m%2\x1b[0m"_s.arg(QString::number(int(color)), plain)
                  : plain));
    drawStatus();
}

bool TerminalView::hasSaid(const QString &text) const
{
    const QMutexLocker lock(&m_messagesMutex);
    return m_messages.contains(text);
}

void TerminalView::prompt(const QString &question) const
{
    // Only a typed answer ends the line.
    complainRaw((m_redraws ? QString(clearLine) : QString()) + printable(question) +
                (Streams::current().isTyped ? u' ' : u'\n'));
}

void TerminalView::follow(const runreview::ChangeRow &item)
{
    Followed &followed = m_followed.emplace_back(item);
    for (const runreview::ResourceChange &resource : item.outstanding)
        followed.operations +=
            QStringList(resource.action == runreview::ReviewAction::Replace ? 2 : 1, resource.address);
}

void TerminalView::drawStatus() const
{
    QStringList parts = m_status.values();
    parts.removeDuplicates();
    if (m_redraws)
        complainRaw(clearLine + printable(parts.join(u" | "_s)).left(terminalWidth() - 1));
}

void TerminalView::take(const events::StepsPlanned &planned)
{
    for (const events::Step &step : planned.steps)
        m_steps.insert(step.id, step);
}

void TerminalView::take(const events::StepStarted &started)
{
    const events::Step step = m_steps.value(started.step);
    if (step.parent.isEmpty())
        return;
    m_status.insert(step.root, step.title + u'…');
    if (!m_redraws && (step.kind == events::StepKind::Plan || step.kind == events::StepKind::Apply))
        message(step.root + u": "_s + step.title);
    drawStatus();
}

void TerminalView::take(const events::StepFinished &finished)
{
    const events::Step step = m_steps.value(finished.step);
    if (step.parent.isEmpty() || finished.skipped)
        return;
    m_status.remove(step.root);
    // OpenTofu reports no progress for a move, or for what it never reached.
    const auto hasEnded = [&](const Followed &one) {
        return step.kind == events::StepKind::Apply && one.item.root == step.root;
    };
    for (const Followed &one : std::as_const(m_followed)) {
        if (hasEnded(one))
            showResult(one, finished.exit == 0);
    }
    m_followed.removeIf(hasEnded);
    drawStatus();
}

void TerminalView::take(const events::Output &output)
{
    constexpr qsizetype kept = 65536;
    const events::Step step = m_steps.value(output.step);
    // A side effect is our own program, and reports what it has done or left.
    if (m_isOnlyOutput && output.stream == "stdout"_L1 &&
        (step.kind == events::StepKind::Transition || step.kind == events::StepKind::Unmount)) {
        for (const QString &line : output.text.split(u'\n', Qt::SkipEmptyParts))
            message(u"  "_s + line);
        return;
    }
    m_output.insert(output.step, (m_output.value(output.step) + output.text).right(kept));
    const QString latest = printable(output.text).trimmed().section(u'\n', -1);
    if (m_status.size() != 1 || latest.isEmpty() || step.kind == events::StepKind::Plan ||
        step.kind == events::StepKind::Apply)
        return;
    m_status.first() = step.title + u"… "_s + latest;
    drawStatus();
}

void TerminalView::take(const events::ResourceProgress &progress)
{
    const auto followed = std::ranges::find_if(m_followed, [&](const Followed &one) {
        return one.item.root == progress.root && one.operations.contains(progress.address);
    });
    if (followed == m_followed.end())
        return;
    if (!followed->timer.isValid())
        followed->timer.start();
    // An update may follow an import.
    if (progress.state == events::ResourceProgress::State::Done &&
        progress.action != events::ResourceProgress::Action::Import)
        followed->operations.removeOne(progress.address);
    if (followed->operations.isEmpty()) {
        showResult(*followed, true);
        m_followed.erase(followed);
    }
    QStringList running;
    for (const Followed &one : std::as_const(m_followed)) {
        if (one.timer.isValid())
            running.append(u"%1 (%2 s)"_s.arg(one.item.title, QString::number(one.timer.elapsed() / 1000)));
    }
    m_status.insert(progress.root, tr("Applying… %1").arg(running.join(u", "_s)));
    drawStatus();
}

void TerminalView::showResult(const Followed &followed, bool isDone)
{
    const std::array results{tr("deleted"),  tr("replaced"),          tr("rolled back"), tr("moved"),
                             tr("archived"), tr("no longer managed"), tr("renamed"),     tr("grown"),
                             tr("updated"),  tr("restored"),          tr("created"),     tr("imported"),
                             tr("prepared"), tr("launched"),          tr("removed")};
    // An earlier pass only gets an item ready for its deletion or replacement.
    const bool isEarlierPass = followed.item.action == runreview::ReviewAction::Update &&
                               followed.item.verb <= pending::Verb::Archive;
    pending::Verb verb = isEarlierPass ? pending::Verb::Update : followed.item.verb;
    if (verb == pending::Verb::LaunchAndRemove && followed.item.action == runreview::ReviewAction::Destroy)
        verb = pending::Verb::VerifyAndRemove;
    else if (verb == pending::Verb::VerifyAndRemove &&
             followed.item.action != runreview::ReviewAction::Destroy)
        verb = pending::Verb::Update;
    const QString time =
        followed.timer.isValid() ? u" (%1 s)"_s.arg(followed.timer.elapsed() / 1000) : QString();
    message(u"  %1: %2%3"_s.arg(followed.item.title,
                                isDone ? results.at(std::size_t(verb)) : tr("not finished"), time),
            isDone ? Color::Green : Color::Red);
}

void TerminalView::take(const events::RunFinished &)
{
    m_status.clear();
    drawStatus();
}

QString TerminalView::showFailure(const QString &stepId)
{
    const events::Step step = m_steps.value(stepId);
    message(tr("Failed: %1 of %2").arg(step.title, step.root), Color::Red);
    for (const QString &cause : causeIn(m_output.value(stepId)))
        message(u"  "_s + cause);
    if (!m_run.options.isSpeculative())
        message(tr("Log: %1").arg(m_run.folder + u'/' + stepId + u".log"_s));
    return nextStepAfter(step.kind, m_output.value(stepId));
}

} // namespace csis::cli
