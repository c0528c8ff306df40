// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalview.h"

#include "app/cli/console.h"

#include <QRegularExpression>

#include <sys/ioctl.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr auto clearLine = "\r\x1b[K"_L1;

// Text from OpenTofu or from the project must not control the terminal.
QString printable(QString text)
{
    static const QRegularExpression controls(uR"(\x1b\[[0-9;]*m|[\x00-\x09\x0b-\x1f\x7f-\x9f])"_s);
    return text.remove(controls);
}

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

QString nextStepAfter(const QString &title, const QString &output)
{
    if (output.contains("acquiring the state lock"_L1))
        return tr("Wait for the other run. If it was killed, run `tofu force-unlock ID` in the root module's "
                  "directory under _private.");
    if (title == "init"_L1 && output.contains("-upgrade"_L1))
        return tr("Run again with --upgrade-providers.");
    if (title == "apply"_L1)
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

void TerminalView::event(const QJsonObject &event)
{
    const QString name = event["event"_L1].toString();
    const QString root = event["root"_L1].toString();
    const QString step = event["step"_L1].toString();
    if (name == "run-started"_L1) {
        m_run = event;
    } else if (name == "plan-of-run"_L1) {
        for (const QJsonValue entry : event["steps"_L1].toArray())
            m_steps.insert(entry["id"_L1].toString(), entry.toObject());
    } else if (name == "step-started"_L1) {
        stepStarted(m_steps.value(step));
    } else if (name == "step-finished"_L1) {
        stepFinished(m_steps.value(step), event);
    } else if (name == "output"_L1) {
        showOutput(step, event["text"_L1].toString());
    } else if (name == "plan"_L1) {
        m_counts.insert(root, event["counts"_L1].toObject());
    } else if (name == "gate"_L1) {
        showPlan(event);
    } else if (name == "ask"_L1) {
        line({});
        complainRaw(printable(tr("Apply the changes to %1? Type yes to continue:").arg(root)) + u' ');
    } else if (name == "resources"_L1 && m_applied.contains(root)) {
        for (const QJsonValue resource : event["resources"_L1].toArray())
            m_resources.append(u"  %1 %2 %3  %4"_s.arg(resource["kind"_L1].toString().leftJustified(8),
                                                       resource["name"_L1].toString().leftJustified(16),
                                                       resource["id"_L1].toString(),
                                                       resource["address"_L1].toString()));
    } else if (name == "run-finished"_L1) {
        showSummary(event);
    }
}

void TerminalView::stepStarted(const QJsonObject &step)
{
    if (!step.contains("parent"_L1))
        return;
    m_status.insert(step["root"_L1].toString(), step["title"_L1].toString() + u'…');
    if (!m_redraws)
        line(step["root"_L1].toString() + u": "_s + step["title"_L1].toString());
    drawStatus();
}

void TerminalView::stepFinished(const QJsonObject &step, const QJsonObject &event)
{
    if (!step.contains("parent"_L1) || event.contains("skipped"_L1))
        return;
    const QString root = step["root"_L1].toString();
    m_status.remove(root);
    if (event["exit"_L1].toInt() != 0) {
        if (m_failedStep.isEmpty())
            m_failedStep = step["id"_L1].toString();
    } else if (step["title"_L1].toString() == "apply"_L1) {
        m_applied.append(root);
        line(tr("%1: applied in %2 s").arg(root, QString::number(event["duration"_L1].toInt() / 1000)),
             Color::Green);
    }
    drawStatus();
}

void TerminalView::showOutput(const QString &step, const QString &text)
{
    constexpr qsizetype kept = 65536;
    m_output.insert(step, (m_output.value(step) + text).right(kept));
    const QString latest = printable(text).trimmed().section(u'\n', -1);
    const QJsonObject running = m_steps.value(step);
    if (m_status.size() != 1 || latest.isEmpty() || running["title"_L1].toString() == "plan"_L1)
        return;
    m_status.first() = running["title"_L1].toString() + u"… "_s + latest;
    drawStatus();
}

void TerminalView::showPlan(const QJsonObject &gate)
{
    const QString root = gate["root"_L1].toString();
    if (gate["unchanged"_L1].toBool()) {
        line(tr("%1: no changes").arg(root));
        return;
    }
    m_changed.append(root);
    const auto count = [&](QLatin1StringView key) {
        return QString::number(m_counts.value(root).value(key).toInt());
    };
    line({});
    line(tr("%1: %2 to add, %3 to change, %4 to replace, %5 to destroy")
             .arg(root, count("create"_L1), count("update"_L1), count("replace"_L1), count("destroy"_L1)),
         Color::Bold);
    for (const QJsonValue change : gate["changes"_L1].toArray())
        showChange(change.toObject());
    for (const QJsonValue effect : gate["sideEffects"_L1].toArray())
        line(u"    ! "_s + effect["text"_L1].toString(),
             effect["destroysData"_L1].toBool() ? Color::Red : Color::Yellow);
    const bool passed = gate["verdict"_L1].toString() == "passed"_L1;
    line(u"  "_s + (passed ? tr("Gate: passed") : tr("Gate: blocked")), passed ? Color::Green : Color::Red);
    for (const QJsonValue error : gate["errors"_L1].toArray())
        line(u"  "_s + error.toString());
}

void TerminalView::showChange(const QJsonObject &change)
{
    const QJsonArray actions = change["actions"_L1].toArray();
    if (actions.contains(u"read"_s))
        return;
    const bool creates = actions.contains(u"create"_s);
    const bool destroys = actions.contains(u"delete"_s);
    const QString sign = creates && destroys ? u"-/+"_s : creates ? u"+"_s : destroys ? u"-"_s : u"~"_s;
    line(sign.rightJustified(5) + u' ' + change["address"_L1].toString(), destroys  ? Color::Red
                                                                          : creates ? Color::Green
                                                                                    : Color::Yellow);
    QStringList notes{change["declaredBy"_L1].toString(), change["explanation"_L1].toString()};
    if (change.contains("previousAddress"_L1))
        notes.append(tr("moved from %1").arg(change["previousAddress"_L1].toString()));
    for (const QJsonValue loss : change["losses"_L1].toArray())
        notes.append(loss["why"_L1].toString(loss["text"_L1].toString()));
    for (const QString &note : std::as_const(notes)) {
        if (!note.isEmpty())
            line(u"        "_s + note);
    }
}

void TerminalView::showSummary(const QJsonObject &event)
{
    m_status.clear();
    m_applied.removeDuplicates();
    m_changed.removeIf([this](const QString &root) { return m_applied.contains(root); });
    line({});
    if (!m_applied.isEmpty())
        line(tr("Applied: %1").arg(m_applied.join(u", "_s)), Color::Bold);
    for (const QString &resource : std::as_const(m_resources))
        line(resource);
    const QJsonValue options = m_run.value("options"_L1);
    const QString target =
        m_run.value("target"_L1)["kind"_L1].toString() == "sandbox"_L1 ? u" --target sandbox"_s : QString();
    const QString pending = m_changed.join(u", "_s);
    if (event["cancelled"_L1].toBool())
        line(tr("Cancelled. Not applied: %1").arg(pending), Color::Yellow);
    else if (event["exit"_L1].toInt() != 0)
        showFailure(event);
    else if (options["dryRun"_L1].toBool() ||
             !(options["apply"_L1].toBool() || options["untilGate"_L1].toBool()))
        line(
            tr("The files are generated. Run `cs-image-system plan%1` to see what would change.").arg(target),
            Color::Bold);
    else if (!pending.isEmpty() && options["untilGate"_L1].toBool())
        line(tr("Changes are planned for %1. Run `cs-image-system review` for the details, or `apply%2` to "
                "make them.")
                 .arg(pending, target),
             Color::Bold);
    else if (!pending.isEmpty())
        line(tr("Not applied: %1. Set apply_storage or apply_instances in cfg/_config.yml to allow it.")
                 .arg(pending),
             Color::Yellow);
    else if (m_applied.isEmpty())
        line(tr("No changes."), Color::Green);
}

void TerminalView::showFailure(const QJsonObject &event)
{
    const QString verdict = event["verdict"_L1].toString();
    const QJsonObject step = m_steps.value(m_failedStep);
    if (verdict == "refused"_L1) {
        line(tr("Blocked. Undo the edit, or confirm it as described above."), Color::Red);
    } else if (verdict == "stopped"_L1) {
        line(tr("Stopped. Run again to continue."), Color::Yellow);
    } else if (step.isEmpty()) {
        const QString error = event["error"_L1].toString().remove("LifecycleRunError: "_L1);
        line(m_messages.contains(error) ? tr("Failed, for the reason above.") : tr("Failed: %1").arg(error),
             Color::Red);
    } else {
        line(tr("Failed: %1 of %2").arg(step["title"_L1].toString(), step["root"_L1].toString()), Color::Red);
        for (const QString &cause : causeIn(m_output.value(m_failedStep)))
            line(u"  "_s + cause);
        line(tr("Next: %1").arg(nextStepAfter(step["title"_L1].toString(), m_output.value(m_failedStep))));
    }
    line(tr("Log: %1").arg(m_run.value("folder"_L1).toString() + u'/' +
                           (step.isEmpty() ? u"events.jsonl"_s : m_failedStep + u".log"_s)));
}

} // namespace csis::cli
