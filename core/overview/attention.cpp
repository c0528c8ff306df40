// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/attention.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/overview/differences.h"
#include "core/overview/health.h"
#include "core/overview/overviewtext.h"
#include "core/pending/runhistory.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>

using namespace Qt::StringLiterals;

namespace csis::overview {
namespace {

/// Derives the entries from the facts.
class AttentionFinder
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::Attention)

public:
    AttentionFinder(const Facts &facts, const QList<DeployedRow> &rows, const QList<PersonRow> &people)
        : m_facts(facts), m_status(facts.status), m_rows(rows), m_people(people)
    {
    }

    QList<Attention> run()
    {
        addUnreadStatus();
        if (!m_facts.isRunActive) {
            addFailedApply();
            addStandingEphemerals();
        }
        addColleagues();
        m_found += findDifferences(m_facts, m_rows);
        for (const DeployedRow &row : m_rows) {
            addFullDisk(row);
            addReport(row);
        }
        m_found += findUnhealthyInstances(m_facts, m_rows);
        addMissedBackups();
        for (const QString &sentence : m_status.stalledWork)
            m_found.append({u"schedule.stalled"_s, Level::Error, {}, sentence, {review()}});
        addPeople();
        addSilentInstances();
        addLimits();
        return m_found;
    }

private:
    using Level = Attention::Level;
    using Fix = Attention::Fix;
    using Button = Attention::Button;

    static Button review() { return {Fix::Review, tr("Review")}; }
    static Button signIn() { return {Fix::SignIn, tr("Sign in…")}; }
    static Button tryAgain() { return {Fix::Refresh, tr("Try again")}; }

    QStringList namesOf(const std::function<bool(const DeployedRow &)> &selects) const
    {
        QStringList names;
        for (const DeployedRow &row : m_rows) {
            if (selects(row))
                names.append(row.item.name);
        }
        return names;
    }

    void addUnreadStatus()
    {
        Attention entry{.id = u"status.unread"_s,
                        .level = Level::Error,
                        .log = m_facts.statusError.isEmpty() ? m_status.problems.join(u'\n')
                                                             : m_facts.statusError};
        const QStringList unknown = namesOf([](const DeployedRow &row) { return row.state == "unknown"_L1; });
        // A missing item and stalled work have entries of their own.
        const qsizetype explained =
            namesOf([](const DeployedRow &row) { return row.state == "missing"_L1; }).size() +
            m_status.stalledWork.size();
        if (!m_facts.statusError.isEmpty()) {
            entry.text = tr("Cannot read the status: %1").arg(m_facts.statusError.section(u'\n', 0, 0));
            entry.buttons = {tryAgain()};
        } else if (m_facts.isSandbox && !unknown.isEmpty()) {
            entry.text = tr("The sandbox does not answer, so the status is unknown.");
            entry.buttons = {{Fix::StartSandbox, tr("Start the sandbox")}};
        } else if (m_status.needsSignIn) {
            entry.id = u"status.sign-in"_s;
            entry.text = tr("Your AWS sign-in has expired or is missing, so the status is unknown.");
            entry.buttons = {signIn()};
        } else if (!unknown.isEmpty()) {
            entry.text = tr("The status of %1 could not be read from AWS.").arg(OverviewText::some(unknown));
            entry.buttons = {tryAgain(), signIn()};
        } else if (m_status.problems.size() <= explained || m_facts.meta.files.isEmpty()) {
            return;
        } else if (!m_status.age.isEmpty()) {
            entry = {u"backend.unread"_s,
                     Level::Warning,
                     {},
                     tr("What your colleagues have applied could not be read.") + u' ' + m_status.age,
                     {tryAgain(), signIn()},
                     {},
                     entry.log};
        } else {
            entry.level = Level::Warning;
            entry.text = tr("A part of the status could not be read.");
            entry.buttons = {tryAgain()};
        }
        m_found.append(entry);
    }

    // A run that ended before it changed anything is no apply.
    pending::RunResult lastApplyResult() const
    {
        using enum pending::RunResult;
        for (const pending::HistoryEntry &entry : pending::applyHistory(m_facts.meta)) {
            if (entry.result == Applied || !entry.root.isEmpty() || (entry.result == Failed && !entry.origin))
                return entry.result;
        }
        return Unknown;
    }

    void addStandingEphemerals()
    {
        for (const auto &[name, launch] : m_facts.meta.launchParams.asKeyValueRange()) {
            const model::ItemRef item{aws::instancesKind, name};
            const auto row = std::ranges::find(m_rows, item, &DeployedRow::item);
            if (!launch.ephemeral || !launch.launched ||
                (row != m_rows.end() && (row->state == "missing"_L1 || row->state == "terminated"_L1)))
                continue;
            m_found.append({u"apply.ephemeral"_s,
                            Level::Warning,
                            item,
                            tr("The ephemeral instance %1 was not removed, and is still billed.").arg(name),
                            {review(), {Fix::ShowRuns, tr("Show the runs")}},
                            tr("not removed")});
        }
    }

    void addFailedApply()
    {
        const QStringList unfinished = namesOf(&DeployedRow::isUnfinished);
        const QList<Button> buttons{review(), {Fix::ShowRuns, tr("Show the runs")}};
        const pending::RunResult last =
            m_facts.pending.isEmpty() ? pending::RunResult::Unknown : lastApplyResult();
        if (!unfinished.isEmpty())
            m_found.append(
                {u"apply.unfinished"_s,
                 Level::Error,
                 {},
                 tr("An apply has not finished its work on %1.").arg(OverviewText::some(unfinished)),
                 buttons});
        else if (last == pending::RunResult::Stopped)
            m_found.append({u"apply.stopped"_s,
                            Level::Warning,
                            {},
                            tr("The last apply was stopped, and some changes are not applied."),
                            buttons});
        else if (last == pending::RunResult::Failed)
            m_found.append({u"apply.failed"_s,
                            Level::Error,
                            {},
                            tr("The last apply failed, and some changes are not applied."),
                            buttons});
    }

    void addColleagues()
    {
        const Button get{Fix::GetChanges, tr("Get changes")};
        if (m_status.isShutDown)
            m_found.append({u"project.shut-down"_s,
                            Level::Info,
                            {},
                            tr("This project was shut down. A review offers to deploy it again."),
                            {review()}});
        else if (!m_status.appliedElsewhere.isEmpty())
            m_found.append({u"team.applied"_s,
                            Level::Warning,
                            {},
                            tr("Changes were applied from another checkout: %1")
                                .arg(OverviewText::some(m_status.appliedElsewhere, u"; "_s)),
                            {get, {Fix::Sync, tr("Update meta-state")}}});
        else if (m_facts.commitsBehind > 0)
            m_found.append({u"team.shared"_s,
                            Level::Info,
                            {},
                            tr("A colleague has shared changes that you do not have yet."),
                            {get}});
    }

    // A file system is a little smaller than its volume.
    static bool wasGrownSinceReport(const DeployedRow &row)
    {
        constexpr double bytesPerGiB = 1 << 30;
        constexpr double overhead = 0.12;
        return row.disk && row.gibibytes - (double(row.disk->total) / bytesPerGiB) >
                               std::max(2.0, overhead * row.gibibytes);
    }

    void addGrownDisk(const DeployedRow &row)
    {
        const QString host = row.isInstance() ? row.item.name : row.hosts.value(0);
        if (host.isEmpty())
            return;
        const bool isStopped = namesOf([](const DeployedRow &one) {
                                   return one.isInstance() && !one.isRunning();
                               }).contains(host);
        m_found.append(
            {.id = u"disk.grown"_s,
             .level = isStopped ? Level::Info : Level::Warning,
             .item = row.item,
             .text =
                 (isStopped ? tr("The full volume of %1 has been grown to %2 GiB. Its file system grows "
                                 "when %3 starts.")
                            : tr("The full volume of %1 has been grown to %2 GiB, but %3 has not reported "
                                 "a larger file system yet."))
                     .arg(row.item.name, QString::number(row.gibibytes), host),
             .buttons = isStopped ? QList<Button>{{Fix::Start, tr("Start")}}
                                  : QList<Button>{{Fix::Refresh, tr("Check again")}, review()},
             .brief = tr("grown, not reported yet"),
             .hosts = row.hosts});
    }

    void addFullDisk(const DeployedRow &row)
    {
        constexpr int nearlyFull = 90;
        constexpr int roundSize = 10;
        const int percent = row.percentUsed().value_or(0);
        if (percent < nearlyFull || !row.isDeclared)
            return;
        if (wasGrownSinceReport(row))
            return addGrownDisk(row);
        const QString key = row.isInstance() ? u"root_volume_size"_s : u"size"_s;
        const int larger = ((row.gibibytes * 5 / 4 / roundSize) + 1) * roundSize;
        const Button button = row.pendingValue(key) ? review()
                              : row.gibibytes > 0   ? Button{Fix::SetValue, tr("Grow to %1 GiB").arg(larger),
                                                           key, QString::number(larger)}
                                                    : Button{Fix::EditField, tr("Grow it"), key};
        m_found.append(
            {.id = u"disk.full"_s,
             .item = row.item,
             .text = (row.isInstance() ? tr("The root volume of %1 is %2% full.") : tr("%1 is %2% full."))
                         .arg(row.item.name, QString::number(percent)),
             .buttons = {button},
             .brief = tr("%1% full").arg(percent),
             .hosts = row.hosts});
    }

    bool isBackupOverdue(const DeployedRow &row) const
    {
        constexpr int graceHours = 2; // AWS starts a backup within an hour of its time
        if (m_facts.isSandbox || !row.isVolume() || row.archived || !row.hasBackups || !row.snapshots)
            return false;
        const int hours = row.backupHours > 0 ? row.backupHours : model::Backup().everyHours;
        // A snapshot that was taken by hand does not show that the policy works.
        const auto last = std::ranges::find_if(*row.snapshots, &operations::SnapshotStatus::isBackup);
        const QDateTime since = last == row.snapshots->end() ? row.since : std::max(last->taken, row.since);
        return since.isValid() && since.secsTo(m_status.read) > qint64(hours + graceHours) * secondsPerHour;
    }

    void addMissedBackups()
    {
        const QStringList names = namesOf([this](const DeployedRow &row) { return isBackupOverdue(row); });
        if (names.isEmpty())
            return;
        const QString remains = tr("The backup is overdue until AWS takes the next one. An apply repairs its "
                                   "policy, and a snapshot protects the data until then.");
        Attention &entry = m_found.emplace_back(
            Attention{u"backup.missed"_s,
                      Level::Warning,
                      {aws::storagesKind, names.first()},
                      tr("The backup of %1 is overdue.").arg(OverviewText::some(names)),
                      {{.fix = Fix::Review, .title = tr("Review"), .remains = remains},
                       {.fix = Fix::Snapshot, .title = tr("Take a snapshot…"), .remains = remains}},
                      tr("backup overdue")});
        entry.others = names.sliced(1);
        for (const DeployedRow &row : m_rows)
            entry.hosts += entry.isAbout(row.item) ? row.hosts : QStringList();
    }

    void addReport(const DeployedRow &row)
    {
        const meta::InstanceReport &report = row.report;
        const QString &name = row.item.name;
        const QString log = report.lines().join(u'\n');
        const auto logIn = [&](const QString &remains) {
            return row.state.startsWith("stop"_L1)
                       ? Button{.fix = Fix::Start, .title = tr("Start"), .remains = remains}
                       : Button{.fix = Fix::Connect, .title = tr("Connect…"), .remains = remains};
        };
        if (!report.problems.isEmpty())
            m_found.append(
                {u"instance.problem"_s,
                 Level::Warning,
                 row.item,
                 tr("%1 reports a problem: %2").arg(name, withoutCodeMarks(report.problems.first())),
                 {review(), {Fix::Verify, tr("Verify")}},
                 tr("reports a problem"),
                 log});
        else if (report.hasUserdataFailed())
            m_found.append(
                {u"instance.userdata"_s,
                 Level::Warning,
                 row.item,
                 tr("The userdata script of %1 failed, and does not run again.").arg(name),
                 {logIn(
                      tr("Finish the script's work on %1. Then mark it as done there with `%2`, and refresh.")
                          .arg(
                              name,
                              u"echo 0 | sudo tee /var/lib/csis/userdata.result && sudo rm -f /var/lib/csis/launch-failed"_s)),
                  {Fix::Replace, tr("Replace…")}},
                 tr("userdata failed"),
                 log});
        const auto &updates = report.upkeep.updates;
        if (updates && !updates->error.isEmpty())
            m_found.append(
                {u"updates.failing"_s,
                 Level::Warning,
                 row.item,
                 tr("The security updates of %1 fail: %2").arg(name, updates->error),
                 {logIn(tr("Fix the cause on %1. The entry stays until its next daily update succeeds.")
                            .arg(name))},
                 tr("updates fail"),
                 log});
        // A start after the report was that restart.
        else if (updates && updates->needsReboot && row.isRunning() &&
                 row.since < QDateTime::fromString(report.time, Qt::ISODate))
            m_found.append({u"updates.restart"_s,
                            Level::Info,
                            row.item,
                            tr("Some security updates of %1 take effect only after a restart.").arg(name),
                            {{Fix::Restart, tr("Restart…")}},
                            tr("needs a restart")});
    }

    void addPeople()
    {
        QStringList keyless;
        QStringList overstaying;
        for (const PersonRow &person : m_people) {
            if (person.lacksKey && std::ranges::any_of(person.accounts, &PersonRow::Account::isDeployed))
                keyless.append(person.name);
            if (!person.unenforced.isEmpty() && person.lastDay.isValid() &&
                person.lastDay < m_facts.now.date())
                overstaying.append(person.name);
        }
        if (!overstaying.isEmpty())
            m_found.append({.id = u"user.not-ended"_s,
                            .item = {u"users"_s, overstaying.first()},
                            .text = tr("The last day of %1 has passed, but not every instance has been told.")
                                        .arg(OverviewText::some(overstaying)),
                            .buttons = {review(), {Fix::ShowPeople, tr("Show them")}},
                            .brief = tr("past their last day"),
                            .others = overstaying.sliced(1)});
        if (!keyless.isEmpty() && !m_facts.isSandbox) // nobody can log in there
            m_found.append(
                {.id = u"user.keyless"_s,
                 .item = {u"users"_s, keyless.first()},
                 .text = tr("There is no SSH key for %1, who cannot log in without one.")
                             .arg(OverviewText::some(keyless)),
                 .buttons = {keyless.size() == 1 ? Button{Fix::EditField, tr("Add a key"), u"public_keys"_s}
                                                 : Button{Fix::ShowPeople, tr("Show them")},
                             {Fix::ImportList, tr("Import a list with keys…")}},
                 .brief = tr("without a key"),
                 .others = keyless.sliced(1)});
        const QStringList revoked = namesOf([](const DeployedRow &row) {
            return row.isPerson() && std::ranges::any_of(row.pending, [&](const events::PendingItem &item) {
                       return item.access.contains(
                           AccessChange{row.item.name, AccessChange::Kind::LosesLogin});
                   });
        });
        if (!revoked.isEmpty())
            m_found.append({u"user.not-revoked"_s,
                            Level::Info,
                            {},
                            tr("The access of %1 is not revoked yet.").arg(OverviewText::some(revoked)),
                            {review()}});
    }

    void addSilentInstances()
    {
        QStringList names;
        QStringList causes;
        for (const DeployedRow &row : m_rows) {
            if (!row.canReport || row.loginsProblem.isEmpty())
                continue;
            names.append(row.item.name);
            causes.append(row.item.name + u": "_s + row.loginsProblem);
        }
        if (!names.isEmpty())
            m_found.append(
                {.id = u"report.unread"_s,
                 .level = Level::Unchecked,
                 .item = {aws::instancesKind, names.first()},
                 .text =
                     tr("There is no new report from %1, so logins, disk space and updates were not checked.")
                         .arg(OverviewText::some(names)),
                 .buttons = {tryAgain()},
                 .log = causes.join(u'\n'),
                 .others = names.sliced(1)});
    }

    void addLimits()
    {
        if (!m_status.warnings.isEmpty() && m_status.problems.isEmpty())
            m_found.append({u"status.incomplete"_s,
                            Level::Unchecked,
                            {},
                            tr("Not everything could be checked."),
                            {tryAgain()},
                            {},
                            m_status.warnings.join(u'\n')});
        if (m_facts.usage.isDenied)
            m_found.append(
                {u"metrics.denied"_s,
                 Level::Unchecked,
                 {},
                 tr("Running hours and the cost so far are unknown, because you may not read CloudWatch."),
                 {{Fix::ShowPermission, tr("Show the permission to ask for")}}});
        else if (!m_facts.usage.problem.isEmpty() && m_status.problems.isEmpty())
            m_found.append({u"metrics.unread"_s,
                            Level::Unchecked,
                            {},
                            tr("Running hours and the cost so far could not be read."),
                            {tryAgain()},
                            {},
                            m_facts.usage.problem});
    }

    const Facts &m_facts;
    const operations::DeploymentStatus &m_status;
    const QList<DeployedRow> &m_rows;
    const QList<PersonRow> &m_people;
    QList<Attention> m_found;
};

} // namespace

QJsonObject Attention::toJson() const
{
    static const QStringList levels{u"error"_s, u"warning"_s, u"info"_s, u"advice"_s, u"unchecked"_s};
    QJsonObject json{{u"id"_s, id}, {u"level"_s, levels.at(int(level))}, {u"text"_s, text}};
    if (!item.kind.isEmpty()) {
        json.insert("kind"_L1, item.kind);
        json.insert("names"_L1, QJsonArray::fromStringList(names()));
    }
    if (saving)
        json.insert("saving"_L1, std::round(*saving * 100) / 100);
    if (const auto edit = std::ranges::find(buttons, Fix::SetValue, &Button::fix); edit != buttons.end())
        json.insert("set"_L1, QJsonObject{{edit->key, edit->value}});
    if (!snapshots.isEmpty())
        json.insert("snapshots"_L1, QJsonArray::fromStringList(snapshots));
    return json;
}

QList<Attention> findAttention(const Facts &facts, const QList<DeployedRow> &rows,
                               const QList<PersonRow> &people)
{
    return AttentionFinder(facts, rows, people).run();
}

} // namespace csis::overview
