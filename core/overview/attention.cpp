// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/overview/attention.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/operations/drifttext.h"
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
    AttentionFinder(const Facts &facts, const QList<DeployedRow> &rows)
        : m_facts(facts), m_status(facts.status), m_rows(rows)
    {
    }

    QList<Attention> run()
    {
        addUnreadStatus();
        addFailedApply();
        addStandingEphemerals();
        addColleagues();
        for (const DeployedRow &row : m_rows) {
            addDifference(row);
            addFullDisk(row);
            addReport(row);
        }
        m_found += findUnhealthyInstances(m_facts, m_rows);
        addMissedBackups();
        for (const QString &sentence : m_status.stalledWork)
            m_found.append({u"schedule.stalled"_s, Level::Error, {}, sentence, {review()}});
        for (const operations::UnrecordedResource &one : m_status.unrecorded)
            m_found.append({u"resource.unrecorded"_s, Level::Warning, {{}, one.id}, one.text, {review()}});
        addDrift();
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

    void addDifference(const DeployedRow &row)
    {
        if (row.isDeclared && (row.state == "missing"_L1 || row.state == "terminated"_L1))
            m_found.append({u"item.missing"_s,
                            Level::Error,
                            row.item,
                            tr("%1 was applied, but does not exist in AWS.").arg(row.item.name),
                            {review()}});
        if (!row.resized)
            return;
        const operations::ResizedItem &one = *row.resized;
        QList<Button> buttons{review()};
        if (row.isDeclared && !pendingValue(row, one.key()))
            buttons.prepend(
                {Fix::SetValue,
                 tr("Keep %1").arg(one.item.kind == aws::instancesKind ? one.actual : one.actual + u" GiB"_s),
                 one.key(), one.actual});
        m_found.append({u"item.resized"_s, one.monthly > one.appliedMonthly ? Level::Error : Level::Warning,
                        row.item, one.text(), buttons, tr("changed in AWS")});
    }

    static const SettingChange *pendingValue(const DeployedRow &row, const QString &key)
    {
        return row.pending.isEmpty() ? nullptr : row.pending.first().setting(key);
    }

    void addFullDisk(const DeployedRow &row)
    {
        constexpr int nearlyFull = 90;
        constexpr int roundSize = 10;
        const int percent = row.percentUsed().value_or(0);
        if (percent < nearlyFull || !row.isDeclared)
            return;
        const QString key = row.isInstance() ? u"root_volume_size"_s : u"size"_s;
        const int larger = ((row.gibibytes * 5 / 4 / roundSize) + 1) * roundSize;
        const Button button = pendingValue(row, key) ? review()
                              : row.gibibytes > 0    ? Button{Fix::SetValue, tr("Grow to %1 GiB").arg(larger),
                                                           key, QString::number(larger)}
                                                     : Button{Fix::EditField, tr("Grow it"), key};
        m_found.append({u"disk.full"_s,
                        Level::Warning,
                        row.item,
                        (row.isInstance() ? tr("The root volume of %1 is %2% full.") : tr("%1 is %2% full."))
                            .arg(row.item.name, QString::number(percent)),
                        {button},
                        tr("%1% full").arg(percent)});
    }

    bool isBackupOverdue(const DeployedRow &row) const
    {
        constexpr int graceHours = 2; // AWS starts a backup within an hour of its time
        if (m_facts.isSandbox || !row.isVolume() || row.archived || !row.hasBackups || !row.snapshots)
            return false;
        const int hours = row.backupHours > 0 ? row.backupHours : model::Backup().everyHours;
        const QDateTime since = std::max(row.snapshots->value(0).taken, row.since);
        return since.isValid() && since.secsTo(m_status.read) > qint64(hours + graceHours) * secondsPerHour;
    }

    void addMissedBackups()
    {
        const QStringList names = namesOf([this](const DeployedRow &row) { return isBackupOverdue(row); });
        if (names.isEmpty())
            return;
        Attention &entry =
            m_found.emplace_back(Attention{u"backup.missed"_s,
                                           Level::Warning,
                                           {aws::storagesKind, names.first()},
                                           tr("The backup of %1 is overdue.").arg(OverviewText::some(names)),
                                           {{Fix::Snapshot, tr("Take a snapshot…")}},
                                           tr("backup overdue")});
        entry.others = names.sliced(1);
    }

    void addReport(const DeployedRow &row)
    {
        const meta::InstanceReport &report = row.report;
        const QString &name = row.item.name;
        const QString log = report.lines().join(u'\n');
        const Button connect{Fix::Connect, tr("Connect…")};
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
            m_found.append({u"instance.userdata"_s,
                            Level::Warning,
                            row.item,
                            tr("The userdata script of %1 failed.").arg(name),
                            {connect},
                            tr("userdata failed"),
                            log});
        const auto &updates = report.upkeep.updates;
        if (updates && !updates->error.isEmpty())
            m_found.append({u"updates.failing"_s,
                            Level::Warning,
                            row.item,
                            tr("The security updates of %1 fail: %2").arg(name, updates->error),
                            {connect},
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

    void addDrift()
    {
        auto [time, drift, unavailable, log] = m_facts.drift.value_or(DriftCheck());
        for (const operations::Drift &one : m_status.drift) {
            if (!drift.contains(one))
                drift.append(one);
        }
        for (const operations::Drift &one : drift) {
            const model::ItemRef item{one.kind + u's', one.name};
            const bool isListed = std::ranges::any_of(m_found, [&](const Attention &other) {
                return other.text == one.detail || (other.item == item && other.id == "item.missing"_L1);
            });
            const QString detail = withoutCodeMarks(one.detail);
            // The check of a resized item can have found more than its size.
            if (const auto resized = std::ranges::find(
                    m_found, Attention{.id = u"item.resized"_s, .item = item}.key(), &Attention::key);
                resized != m_found.end())
                resized->log += detail + u'\n';
            else if (!isListed)
                m_found.append({u"item.drift"_s,
                                one.hard || one.setting == "ingress"_L1 ? Level::Error : Level::Warning,
                                item,
                                one.kind == "builder"_L1 ? operations::DriftText::sentence(one)
                                                         : tr("%1 differs in AWS: %2").arg(one.name, detail),
                                {review()},
                                detail,
                                log});
        }
        if (!unavailable.isEmpty())
            m_found.append({u"drift.unchecked"_s,
                            Level::Warning,
                            {},
                            tr("The check for drift is incomplete: %1")
                                .arg(withoutCodeMarks(unavailable.first().section(u'\n', 0, 0))),
                            {{Fix::CheckDrift, tr("Try again")}},
                            {},
                            log});
    }

    void addPeople()
    {
        const QStringList keyless = namesOf([](const DeployedRow &row) {
            return row.isPerson() && row.isDeclared && !row.hasKey && !row.logins.isEmpty();
        });
        if (!keyless.isEmpty() && !m_facts.isSandbox) // nobody can log in there
            m_found.append({u"user.keyless"_s,
                            Level::Warning,
                            {u"users"_s, keyless.first()},
                            tr("There is no SSH key for %1, who cannot log in without one.")
                                .arg(OverviewText::some(keyless)),
                            {{Fix::EditField, tr("Add a key"), u"public_keys"_s}},
                            {},
                            {},
                            {},
                            {},
                            keyless.sliced(1)});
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
        QStringList causes;
        for (const DeployedRow &row : m_rows) {
            if (!row.loginsProblem.isEmpty())
                causes.append(row.item.name + u": "_s + row.loginsProblem);
        }
        const QStringList names =
            namesOf([](const DeployedRow &row) { return !row.loginsProblem.isEmpty(); });
        if (!names.isEmpty())
            m_found.append(
                {u"report.unread"_s,
                 Level::Unchecked,
                 {},
                 tr("There is no new report from %1, so logins, disk space and updates were not checked.")
                     .arg(OverviewText::some(names)),
                 {tryAgain()},
                 {},
                 causes.join(u'\n')});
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

QList<Attention> findAttention(const Facts &facts, const QList<DeployedRow> &rows)
{
    return AttentionFinder(facts, rows).run();
}

} // namespace csis::overview
