// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminalreview.h"

#include "app/cli/console.h"
#include "core/aws/accountsettings.h"
#include "core/pending/changetext.h"
#include "core/runreview/reviewtext.h"
#include "workers/desk/reviewfiles.h"
#include "workers/process/hints.h"
#include "workers/runs/answers.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

using Color = TerminalView::Color;

QStringList unappliedIn(const runreview::Review &review)
{
    QStringList titles;
    for (const runreview::ChangeRow &row : review.rows + review.incidentalRows) {
        if (!row.isApplied && row.isApplicable && row.isInRun)
            titles.append(row.title);
    }
    return titles;
}

// An account that encrypts sessions with KMS refuses the shell without --user, but not SSH.
QStringList loginCommand(const events::Forecast &forecast, const model::ItemRef &instance)
{
    QStringList users;
    for (const events::PendingItem &item : forecast.items) {
        for (const AccessChange &change : item.ref() == instance ? item.access : QList<AccessChange>()) {
            if (change.kind == AccessChange::Kind::GainsLogin &&
                !item.access.contains(AccessChange{change.user, AccessChange::Kind::HasNoKey}))
                users.append(change.user);
        }
    }
    const QStringList command{u"connect"_s, instance.name};
    return users.isEmpty()
               ? command
               : command + QStringList{u"--user"_s, users.size() == 1 ? users.first() : u"NAME"_s};
}

} // namespace

TerminalReview::TerminalReview(RunConsole &console, const GlobalOptions &global)
    : m_console(console), m_isVerbose(global.verbose),
      m_isShown(!console.printsEvents() || !process::hints().isForStudio)
{
    console.events.add(std::bind_front(&TerminalReview::show, this));
}

runs::Channels TerminalReview::channels()
{
    runs::Channels channels = m_console.channels();
    if (!m_isShown)
        return channels;
    channels.console.say = [this](const QString &text) { m_view.message(text); };
    channels.console.keepReason = std::bind_front(&ClosingLines::addReason, &m_closing);
    if (!m_isVerbose)
        channels.console.output = [](const QString &) {};
    return channels;
}

void TerminalReview::show(const events::Event &event)
{
    m_builder.addEvent(event);
    if (!m_isShown)
        return;
    if (const auto *plan = event.as<events::Plan>(); plan && !plan->path.isEmpty())
        m_builder.setPlanDetails(plan->root, desk::readPlanDetails(plan->path));
    events::deliver(event, m_view);
    events::deliver(event, m_closing);
    events::deliver(event, *this);
}

void TerminalReview::take(const events::StepsPlanned &planned)
{
    for (const events::Step &step : planned.steps)
        m_steps.insert(step.id, step);
}

void TerminalReview::take(const events::Gate &gate)
{
    if (gate.passed() && !gate.unchanged)
        m_passed.insert(gate.root);
}

// Without a question, the summary comes before the first step after the gate, which may be a side effect.
void TerminalReview::take(const events::StepStarted &started)
{
    const events::Step step = m_steps.value(started.step);
    if (!m_builder.started().options.asks() && m_builder.started().options.applies() &&
        m_passed.remove(step.root))
        m_summary.showNews(review());
    if (step.kind != events::StepKind::Apply)
        return;
    const runreview::Review now = review();
    for (const runreview::ChangeRow &row : now.rows) {
        if (row.root == step.root && !row.outstanding.isEmpty())
            m_view.follow(row);
    }
}

void TerminalReview::take(const events::Ask &question)
{
    if (question.id == events::Ask::revocation)
        m_closing.show(review());
    if (m_builder.started().kind == events::RunKind::Bootstrap) {
        m_summary.show(review());
        m_view.prompt(
            yesNoPrompt(tr("Apply this plan to account %1 in %2?").arg(m_account.account, m_account.region)));
    } else if (question.id == events::Ask::revocation) {
        m_view.prompt(question.prompt + u'\n' + tr("Type yes to continue:"));
    } else if (!question.prompt.isEmpty()) {
        // Nothing is planned yet, so the notes stand in for the summary.
        const QList<events::Note> notes = review().notices;
        for (const events::Note &note : notes) {
            if (note.isDetail && !m_view.hasSaid(note.message))
                m_view.message(note.message);
        }
        if (question.id == events::Ask::shutdown)
            m_summary.omitDeletions();
        m_view.prompt(question.prompt);
    } else if (!question.root.isEmpty()) {
        askToApply(question);
    }
}

void TerminalReview::take(const events::Answer &answer)
{
    if (answer.answer == events::Answer::Choice::No)
        m_approval.reset();
}

void TerminalReview::askToApply(const events::Ask &question)
{
    const runreview::Review now = review();
    if (m_approval && m_approval->cover(question, now) && !m_console.answers.hasInput()) {
        m_console.answers.approveNext();
        return;
    }
    if (const QStringList news = m_approval ? m_approval->news(question, now) : QStringList();
        !news.isEmpty())
        m_view.message((QStringList{tr("New since your approval:")} + news).join(u"\n  "_s), Color::Yellow);
    m_summary.show(now);
    m_approval.reset();
    if (!Streams::current().isTyped || m_console.printsEvents()) {
        m_view.prompt(tr("Apply the changes to %1? Type yes to continue:").arg(question.root));
        return;
    }
    m_approval.emplace(now);
    m_approval->cover(question, now);
    m_view.prompt(std::ranges::all_of(now.rows, &runreview::ChangeRow::isPlanned)
                      ? tr("Apply these changes? Type yes to continue:")
                      : tr("Apply these changes? A later plan asks again if it goes beyond them. Type yes to "
                           "continue:"));
}

void TerminalReview::take(const events::RunFinished &finished)
{
    const runreview::Review now = review();
    if (m_builder.started().options.stopsAtGate() && (finished.exit == 0 || !now.gates.isEmpty()))
        m_summary.show(now);
    else if (!std::ranges::all_of(now.gates, &events::Gate::passed))
        m_summary.showNews(now);
    m_summary.showSkipped(now);
    if (finished.cancelled == true)
        m_view.message(tr("Cancelled. Not applied: %1").arg(unappliedIn(now).join(u", "_s)), Color::Yellow);
    else
        showOutcome(now);
    if (finished.cancelled == true && !Streams::current().isTyped)
        m_view.message(tr("To apply without a question, add --yes."));
    m_closing.show(now);
    if (finished.verdict == events::RunVerdict::Stopped)
        m_view.message(tr("Stopped. Run again to continue."), Color::Yellow);
}

void TerminalReview::showOutcome(const runreview::Review &now)
{
    // An update inside an instance has no resource whose progress could have shown it.
    for (const runreview::ItemChanges &item : now.items) {
        if (item.applied && item.resources.isEmpty() && now.remaining &&
            !std::ranges::contains(now.remaining->items, item.item, &events::PendingItem::ref))
            m_view.message(u"  %1: %2"_s.arg(runreview::ReviewText::item(item.item),
                                             now.sandbox ? tr("done (simulated)") : tr("done")),
                           Color::Green);
    }
    const bool isLimited = events::meaningOf(now.notices) != events::Note::Meaning::Nothing;
    if (now.remaining || (isLimited && now.leavesChanges() && m_builder.started().options.applies())) {
        QList<model::ItemRef> blocked;
        for (const runreview::RunBlock &block : now.blocks) {
            if (!block.isFailure())
                blocked.append(block.item);
        }
        const QStringList lines = pending::ChangeText::conclusion(now.remaining.value_or(events::Remaining()),
                                                                  now.notices, blocked);
        m_view.message(lines.join(u"\n  "_s), lines.size() == 1 ? Color::Green : Color::Yellow);
    }
}

bool TerminalReview::hasChanges() const
{
    return !unappliedIn(review()).isEmpty();
}

void TerminalReview::showNextStep(const QStringList &apply)
{
    if (!m_isShown)
        return;
    const runreview::Review now = review();
    const events::RunSettings &options = m_builder.started().options;
    const auto created = std::ranges::find_if(now.rows, [](const runreview::ChangeRow &row) {
        return row.isApplied && row.item.kind == "instances"_L1 &&
               row.action == runreview::ReviewAction::Create;
    });
    const bool isUndone = events::meaningOf(now.notices) == events::Note::Meaning::NotDone;
    if (!options.plans())
        m_view.message(
            tr("The files are generated. To see what would change: %1").arg(mention(Remedies::plan())),
            Color::Bold);
    else if (options.stopsAtGate() && hasChanges())
        m_view.message(
            tr("The gate allows what is planned. To apply it: %1").arg(process::hints().command(apply)),
            Color::Bold);
    else if (options.stopsAtGate() && !now.rows.isEmpty())
        m_view.message(tr("There is nothing to apply, but not everything is in effect. See the summary."),
                       Color::Yellow);
    else if (std::ranges::any_of(now.rows, [](const runreview::ChangeRow &row) { // an account has said why
                 return !row.outstanding.isEmpty() && row.item.kind != aws::accountsKind;
             }))
        m_view.message(tr("Not applied: %1.").arg(unappliedIn(now).join(u", "_s)), Color::Yellow);
    else if (options.stopsAtGate() && isUndone)
        m_view.message(tr("There is nothing to apply, but not everything is in effect. See the warnings."),
                       Color::Yellow);
    else if (now.items.isEmpty() && now.rows.isEmpty() && !isUndone &&
             (!now.remaining || now.remaining->isEmpty()))
        m_view.message(tr("No changes."), Color::Green);
    else if (now.sandbox)
        m_view.message(tr("The sandbox keeps running. To stop it: %1")
                           .arg(process::hints().command({u"sandbox"_s, u"stop"_s})));
    else if (created != now.rows.end())
        m_view.message(tr("To log in: %1")
                           .arg(process::hints().command(loginCommand(m_builder.forecast(), created->item))),
                       Color::Bold);
}

} // namespace csis::cli
