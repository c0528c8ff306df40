// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/overview/attentionsource.h"

#include "core/base/remedies.h"
#include "core/overview/overviewtext.h"
#include "widgets/look/icons.h"
#include "widgets/operations/reviewoffer.h"
#include "widgets/operations/userlistsheet.h"
#include "widgets/overview/billedcommands.h"
#include "widgets/overview/buttonrow.h"
#include "widgets/overview/rowcommands.h"

#include <QAction>

using namespace Qt::StringLiterals;

namespace csis::shell {

using overview::Attention;

AttentionSource::AttentionSource(Workspace *workspace, ResourceOperations *resources, QObject *parent)
    : QObject(parent), m_workspace(workspace), m_resources(resources)
{
    connect(workspace->live(), &LiveStatus::summaryChanged, this, &AttentionSource::refresh);
    connect(workspace, &Workspace::adviceAccepted, this,
            [this](const Attention &advice) { perform(advice, advice.buttons.first()); });
    connect(m_bannerAction, &QAction::triggered, this, [this] {
        const auto fix = m_bannerFix; // running it can replace it
        fix();
    });
}

void AttentionSource::setShowsBanner(bool showsBanner)
{
    if (std::exchange(m_showsBanner, showsBanner) != showsBanner)
        refreshBanner();
}

QList<AttentionEntry> AttentionSource::groupedEntriesOf(const model::ItemRef &item)
{
    const overview::Summary &summary = *m_workspace->live()->summary();
    QList<AttentionEntry> entries;
    for (const Attention &one : summary.attention) {
        if (one.affects(item) && !summary.lines.contains(one))
            entries.append(entryOf(one));
    }
    return entries;
}

void AttentionSource::refresh()
{
    m_entries = failedCommands();
    for (const Attention &attention : m_workspace->live()->summary()->lines)
        m_entries.append(entryOf(attention));
    refreshBanner();
    Q_EMIT changed();
}

QList<AttentionEntry> AttentionSource::failedCommands() const
{
    QMap<QString, std::pair<QStringList, LiveStatus::Activity>> byCause;
    for (const auto &[item, activity] : m_workspace->live()->activities().asKeyValueRange()) {
        if (!activity.retry)
            continue;
        auto &[names, failed] = byCause[activity.result];
        names.append(item.name);
        failed = activity;
    }
    QList<AttentionEntry> entries;
    for (auto &[names, failed] : byCause) {
        names.sort();
        AttentionEntry &entry =
            entries.emplace_back(u"command "_s + failed.result, Attention::Level::Error,
                                 u"%1: %2"_s.arg(overview::OverviewText::some(names), failed.result));
        for (const Remedy &remedy : failed.remedies.mid(0, 2))
            entry.buttons.append({{}, remedy.title, {}, {}, [workspace = m_workspace, remedy] {
                                      Q_EMIT workspace->remedyAsked(remedy);
                                  }});
        entry.buttons.append({{}, tr("Try again"), {}, {}, failed.retry});
        entry.buttons.append(ButtonRow::logEntry(m_workspace->window(), failed.log));
    }
    return entries;
}

AttentionEntry AttentionSource::entryOf(const Attention &attention)
{
    AttentionEntry entry{attention.key(), attention.level, forStudio(attention.text)};
    for (const Attention::Button &button : attention.buttons)
        entry.buttons.append(
            {{}, button.title, {}, {}, [this, attention, button] { perform(attention, button); }});
    if (!attention.log.isEmpty())
        entry.buttons.append(ButtonRow::logEntry(m_workspace->window(), forStudio(attention.log)));
    if (attention.level == Attention::Level::Advice)
        entry.buttons.append({{},
                              tr("Dismiss this advice"),
                              {},
                              look::icon(u"close"_s, look::Role::Muted),
                              [live = m_workspace->live(), key = entry.key] {
                                  live->setDismissed(live->facts().dismissed + QStringList{key});
                                  Q_EMIT live->adviceDismissed(live->facts().dismissed);
                              }});
    return entry;
}

void AttentionSource::perform(const Attention &attention, const Attention::Button &button)
{
    using enum Attention::Fix;
    static const QMap<Attention::Fix, QString> actions{
        {Review, u"run.apply"_s},           {ShowRuns, u"view.runs"_s},    {SignIn, u"command.sign-in"_s},
        {StartSandbox, u"sandbox.start"_s}, {Refresh, u"state.refresh"_s}, {ShowCost, u"view.cost"_s},
        {GetChanges, u"team.get"_s},        {Sync, u"state.sync"_s}};
    const overview::SummaryPtr summary = m_workspace->live()->summary();
    QList<overview::DeployedRow> rows = summary->rows;
    rows.removeIf([&](const overview::DeployedRow &row) {
        return button.fix == Start ? !attention.affects(row.item) : !attention.isAbout(row.item);
    });
    const RowCommands commands(m_workspace, rows);
    const auto start = [this](const Result<CommandRequest> &request) {
        if (request)
            Q_EMIT m_workspace->commandAsked(*request);
        else
            m_workspace->showMessage(look::MessageBar::Kind::Info, request.error().message);
    };
    if (!button.remains.isEmpty())
        m_workspace->showMessage(look::MessageBar::Kind::Info, withoutCodeMarks(button.remains));
    switch (button.fix) {
    case ShowItem:
        return Q_EMIT itemAsked(attention.item);
    case ShowPeople:
        return Q_EMIT peopleAsked(attention.names(), attention.brief);
    case ImportList:
        return UserListSheet::open(m_workspace);
    case Start:
        return start(commands.start());
    case Replace:
        return m_resources->start(Operation::Replace, attention.item);
    case SetValue:
        return setValue(attention, button);
    case EditField:
        return Q_EMIT m_workspace->valueAsked(attention.item, button.key, {}, button.title);
    case Connect:
        return start(commands.connect());
    case Restart:
        return start(commands.restart());
    case Snapshot:
        return start(commands.snapshot());
    case Verify:
        return m_resources->start(Operation::Verify, attention.item);
    case Archive:
        return m_resources->start(Operation::Archive, attention.item);
    case UpgradeImage:
        return m_resources->start(Operation::Upgrade, attention.item);
    case ShowPermission:
        return start(CommandRequest{
            .title = tr("Permission to read running hours"),
            .explanation = tr("Ask the account's administrator to attach this policy to your role."),
            .arguments = {u"iam-policy"_s, u"--metrics"_s},
            .outputName = u"metrics-policy.json"_s});
    case DeleteSnapshots: {
        QList<operations::BilledResource> old =
            summary->facts.status.billed.value_or(QList<operations::BilledResource>());
        old.removeIf(
            [&](const operations::BilledResource &one) { return !attention.snapshots.contains(one.id); });
        if (const std::optional<CommandRequest> request = BilledCommands(m_workspace, old).removal())
            start(*request);
        return;
    }
    default:
        m_workspace->action(actions.value(button.fix))->trigger();
    }
}

void AttentionSource::setValue(const Attention &attention, const Attention::Button &button)
{
    if (!m_workspace->requireValidated([this, attention, button] { setValue(attention, button); }))
        return;
    Q_EMIT m_workspace->valueAsked(attention.item, button.key, button.value, button.title,
                                   [workspace = m_workspace, before = ReviewOffer::textsOf(m_workspace),
                                    text = tr("%1 now has “%2: %3”. Nothing changes in AWS until you apply.")
                                               .arg(attention.item.name, button.key, button.value)] {
                                       ReviewOffer::showForEdit(workspace, text, before);
                                   });
}

void AttentionSource::refreshBanner()
{
    look::MessageBar *bar = m_workspace->message(Topic::Attention);
    const auto problems = std::ranges::count_if(
        m_entries, [](const AttentionEntry &one) { return one.level <= Attention::Level::Warning; });
    if (!m_showsBanner || problems == 0 || m_workspace->live()->summary()->facts.isRunActive) {
        if (!bar->isHidden() || problems == 0)
            m_bannerText.clear();
        bar->hide();
        return;
    }
    const AttentionEntry &first = m_entries.first();
    const QString text =
        problems == 1
            ? first.text
            : first.text + u' ' + tr("The Overview has %n more problem(s).", nullptr, int(problems - 1));
    m_bannerFix = first.buttons.first().run;
    m_bannerAction->setText(QString(first.buttons.first().text).replace(u'&', u"&&"_s));
    if (std::exchange(m_bannerText, text) != text)
        bar->showMessage(first.level == Attention::Level::Error ? look::MessageBar::Kind::Error
                                                                : look::MessageBar::Kind::Warning,
                         text, {m_bannerAction, m_workspace->action(u"view.state"_s)});
}

} // namespace csis::shell

#include "moc_attentionsource.cpp"
