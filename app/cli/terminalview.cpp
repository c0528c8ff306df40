// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalview.h"

#include "app/cli/console.h"
#include "core/base/printable.h"
#include "core/review/changetext.h"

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

// OpenTofu's first error if there is one, else the last lines.
QStringList causeIn(const QString &output)
{
    constexpr qsizetype shown = 12;
    static const QRegularExpression frame(u"^[╷│╵] ?"_s, QRegularExpression::MultilineOption);
    const QString text = printable(output).remove(frame);
    const qsizetype error = text.indexOf("Error: "_L1);
    const QStringList lines = text.mid(qMax(error, 0)).split(u'\n', Qt::SkipEmptyParts);
    return error >= 0 ? lines.mid(0, shown) : lines.last(qMin(shown, lines.size()));
}

QString nextStepAfter(events::StepKind kind, const QString &output)
{
    if (output.contains("acquiring the state lock"_L1))
        return tr("Wait for the other run, and run again.");
    if (kind == events::StepKind::Init && output.contains("-upgrade"_L1))
        return tr("Run again with --upgrade-providers.");
    if (kind == events::StepKind::Apply)
        return tr("Fix the cause and apply again. The next run continues from what was completed.");
    return tr("Fix the cause and run again.");
}

} // namespace

TerminalView::TerminalView()
    : m_redraws(qgetenv("TERM") != "dumb"), m_colors(m_redraws && qEnvironmentVariableIsEmpty("NO_COLOR"))
{
}

void TerminalView::line(const QString &text, Color color)
{
    const QString plain = printable(text);
    complain((m_redraws ? QString(clearLine) : QString()) +
             (m_colors && color != Color::None
                  ? u"\x1b[%1m%2\x1b[0m"_s.arg(QString::number(int(color)), plain)
                  : plain));
}

void TerminalView::message(const QString &text)
{
    m_messages.append(text);
    line(text);
    drawStatus();
}

void TerminalView::drawStatus() const
{
    QStringList parts;
    for (const auto &[root, status] : m_status.asKeyValueRange())
        parts.append(root + u": "_s + status);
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
    if (!m_redraws)
        line(step.root + u": "_s + step.title);
    drawStatus();
}

void TerminalView::take(const events::StepFinished &finished)
{
    const events::Step step = m_steps.value(finished.step);
    if (step.parent.isEmpty() || finished.skipped)
        return;
    m_status.remove(step.root);
    if (finished.exit != 0) {
        if (m_failedStep.isEmpty())
            m_failedStep = step.id;
    } else if (step.kind == events::StepKind::Apply) {
        m_applied.append(step.root);
        line(tr("%1: applied in %2 s").arg(step.root, QString::number(finished.duration.value_or(0) / 1000)),
             Color::Green);
    }
    drawStatus();
}

void TerminalView::take(const events::Output &output)
{
    constexpr qsizetype kept = 65536;
    m_output.insert(output.step, (m_output.value(output.step) + output.text).right(kept));
    const QString latest = printable(output.text).trimmed().section(u'\n', -1);
    const events::Step step = m_steps.value(output.step);
    if (m_status.size() != 1 || latest.isEmpty() || step.kind == events::StepKind::Plan ||
        step.kind == events::StepKind::Apply)
        return;
    m_status.first() = step.title + u"… "_s + latest;
    drawStatus();
}

void TerminalView::take(const events::ResourceProgress &progress)
{
    using enum events::ResourceProgress::State;
    auto &[done, planned] = m_operations[progress.root];
    done += progress.state == Done && progress.action != events::ResourceProgress::Action::Import ? 1 : 0;
    const QString count = u"%1/%2"_s.arg(done).arg(std::max(done, planned));
    const auto action = std::size_t(progress.action);
    const std::array running{tr("creating"), tr("updating"), tr("destroying"), tr("importing")};
    const std::array completed{tr("created"), tr("updated"), tr("destroyed"), tr("imported")};
    const QString elapsed = progress.elapsed.isEmpty() ? QString() : u" (%1)"_s.arg(progress.elapsed);
    if (progress.state == Running) {
        m_status.insert(progress.root,
                        u"%1 %2%3 %4"_s.arg(count, running.at(action), elapsed, progress.address));
    } else if (progress.state == Done) {
        line(u"  %1 %2 %3%4"_s.arg(count, completed.at(action), progress.address, elapsed));
        m_status.insert(progress.root, count + u'…');
    } else {
        line(u"  "_s + tr("not finished: %1").arg(progress.address), Color::Red);
    }
    drawStatus();
}

void TerminalView::take(const events::Plan &plan)
{
    if (plan.pass)
        line(tr("%1: pass %2").arg(plan.root).arg(*plan.pass));
}

void TerminalView::take(const events::Gate &gate)
{
    if (gate.unchanged) {
        line(tr("%1: no changes").arg(gate.root));
        return;
    }
    m_changed.append(gate.root);
    const events::Counts counts = gate.counts.value_or(events::Counts());
    m_operations.insert(gate.root, {0, counts.create + counts.update + 2 * counts.replace + counts.destroy});
    line({});
    line(tr("%1: %2 to add, %3 to change, %4 to replace, %5 to destroy")
             .arg(gate.root, QString::number(counts.create), QString::number(counts.update),
                  QString::number(counts.replace), QString::number(counts.destroy)),
         Color::Bold);
    for (const events::Change &change : gate.changes)
        showChange(change);
    for (const events::SideEffect &effect : gate.sideEffects)
        line(u"    ! "_s + effect.text, effect.destroysData ? Color::Red : Color::Yellow);
    line(u"  "_s + (gate.passed() ? tr("Gate: passed") : tr("Gate: blocked")),
         gate.passed() ? Color::Green : Color::Red);
    for (const gate::Block &block : gate.blocks)
        line(u"  "_s + block.message);
}

void TerminalView::showChange(const events::Change &change)
{
    if (change.actions.contains("read"_L1))
        return;
    const bool creates = change.actions.contains("create"_L1);
    const bool destroys = change.destroys();
    const QString sign = creates && destroys ? u"-/+"_s : creates ? u"+"_s : destroys ? u"-"_s : u"~"_s;
    line(sign.rightJustified(5) + u' ' + change.address, destroys  ? Color::Red
                                                         : creates ? Color::Green
                                                                   : Color::Yellow);
    QStringList notes{change.declaredBy, change.explanation};
    if (!change.previousAddress.isEmpty())
        notes.append(tr("moved from %1").arg(change.previousAddress));
    for (const gate::Loss &loss : change.losses) {
        // An outage rule compares old and new values, which says little about a resource that is re-created.
        if (!(creates && destroys) || loss.lossClass != gate::LossClass::Outage)
            notes.append(loss.why.isEmpty() ? loss.text : loss.why);
    }
    for (const QString &note : std::as_const(notes)) {
        if (!note.isEmpty())
            line(u"        "_s + note);
    }
}

void TerminalView::take(const events::Ask &ask)
{
    if (ask.id == events::Ask::revocation)
        complainRaw(tr("Type yes to continue:") + u' ');
    if (!ask.prompt.isEmpty())
        return;
    line({});
    complainRaw(printable(tr("Apply the changes to %1? Type yes to continue:").arg(ask.root)) + u' ');
}

void TerminalView::take(const events::Resources &found)
{
    if (!m_applied.contains(found.root))
        return;
    for (const events::Resources::Resource &one : found.resources)
        m_resources.append(u"  %1 %2 %3  %4"_s.arg(one.kind.leftJustified(8), one.name.leftJustified(16),
                                                   one.id, one.address));
}

void TerminalView::take(const events::RunFinished &finished)
{
    m_status.clear();
    m_applied.removeDuplicates();
    m_changed.removeIf([this](const QString &root) { return m_applied.contains(root); });
    line({});
    if (!m_applied.isEmpty())
        line(tr("Applied: %1").arg(m_applied.join(u", "_s)), Color::Bold);
    for (const QString &resource : std::as_const(m_resources))
        line(resource);
    const events::RunSettings &options = m_run.options;
    const QString target = m_run.target.kind == "sandbox"_L1 ? u" --target sandbox"_s : QString();
    for (const events::PendingItem &item : std::as_const(m_forecast.items)) {
        if (options.stopsAtGate() && review::isApplicable(item) && !m_changed.contains(item.root))
            m_changed.append(item.root);
    }
    const QString pending = m_changed.join(u", "_s);
    if (m_remaining && finished.cancelled != true)
        line(review::ChangeText::conclusion(*m_remaining).join(u"\n  "_s),
             m_remaining->isEmpty() ? Color::Green : Color::Yellow);
    if (finished.cancelled == true)
        line(tr("Cancelled. Not applied: %1").arg(pending), Color::Yellow);
    else if (finished.exit != 0)
        showFailure(finished);
    else if (!options.plans())
        line(
            tr("The files are generated. Run `cs-image-system plan%1` to see what would change.").arg(target),
            Color::Bold);
    else if (!pending.isEmpty() && options.isSpeculative())
        line(tr("Changes are planned for %1. Run `cs-image-system apply%2` to make them.")
                 .arg(pending, target),
             Color::Bold);
    else if (!pending.isEmpty() && options.stopsAtGate())
        line(tr("Changes are planned for %1. Run `cs-image-system review` for the details, or `apply%2` to "
                "make them.")
                 .arg(pending, target),
             Color::Bold);
    else if (!pending.isEmpty())
        line(tr("Not applied: %1. Set apply_storage or apply_instances in cfg/_config.yml to allow it.")
                 .arg(pending),
             Color::Yellow);
    else if (options.stopsAtGate() && !m_forecast.items.isEmpty())
        line(tr("There is nothing to apply, but not everything is in effect. See the summary."),
             Color::Yellow);
    else if (m_applied.isEmpty() && m_forecast.items.isEmpty() && (!m_remaining || m_remaining->isEmpty()))
        line(tr("No changes."), Color::Green);
}

void TerminalView::showFailure(const events::RunFinished &finished)
{
    if (finished.verdict == events::RunVerdict::Refused) {
        line(tr("Blocked. See above for how to go on."), Color::Red);
    } else if (finished.verdict == events::RunVerdict::Stopped) {
        line(tr("Stopped. Run again to continue."), Color::Yellow);
    } else if (m_failedStep.isEmpty()) {
        line(m_messages.contains(finished.reason) ? tr("Failed, for the reason above.")
                                                  : tr("Failed: %1").arg(finished.reason),
             Color::Red);
    } else {
        const events::Step step = m_steps.value(m_failedStep);
        line(tr("Failed: %1 of %2").arg(step.title, step.root), Color::Red);
        for (const QString &cause : causeIn(m_output.value(m_failedStep)))
            line(u"  "_s + cause);
        line(tr("Next: %1").arg(nextStepAfter(step.kind, m_output.value(m_failedStep))));
    }
    if (m_run.options.isSpeculative())
        return;
    line(tr("Log: %1").arg(m_run.folder + u'/' +
                           (m_failedStep.isEmpty() ? u"events.jsonl"_s : m_failedStep + u".log"_s)));
}

} // namespace csis::cli
