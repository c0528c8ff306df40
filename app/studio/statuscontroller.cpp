// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/statuscontroller.h"

#include "app/studio/monthcontroller.h"
#include "widgets/workspace/elsewhere.h"
#include "workers/files/usercache.h"

#include <QJsonDocument>

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::studio {
namespace {

files::UserCacheFile lastStatusFile(const QString &key)
{
    return {u"overview"_s, u"status "_s + key};
}

files::UserCacheFile lastUsageFile(const QString &key)
{
    return {u"overview"_s, u"usage "_s + key};
}

using PeopleReports = QHash<QString, operations::PeopleReport>;

// A classroom is stopped most of the time, and cannot be asked then.
files::UserCacheFile lastPeopleFile(const QString &key)
{
    return {u"overview"_s, u"people "_s + key};
}

PeopleReports readPeopleReports(const QString &key)
{
    const QJsonObject json = QJsonDocument::fromJson(lastPeopleFile(key).read()).object();
    PeopleReports reports;
    for (const QString &id : json.keys()) {
        if (const auto report = operations::PeopleReport::fromJson(json[id]))
            reports.insert(id, *report);
    }
    return reports;
}

/// Adds the answers to the file, and drops the instances that are not in `existing`.
void keepPeopleReports(const QString &key, const QList<operations::InstanceStatus> &answers,
                       const QList<operations::InstanceStatus> &existing)
{
    const QJsonObject known = QJsonDocument::fromJson(lastPeopleFile(key).read()).object();
    QJsonObject json;
    for (const operations::InstanceStatus &one : existing)
        json.insert(one.id, known[one.id]);
    for (const operations::InstanceStatus &one : answers) {
        if (one.people)
            json.insert(one.id, one.people->toJson());
    }
    if (json != known) // without it, the next start only shows less
        std::ignore = lastPeopleFile(key).write(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

} // namespace

template<class Work, class Then> void StatusController::parse(Work work, Then then)
{
    shell::workElsewhere(this, std::move(work), [this, then, generation = m_generation](const auto &result) {
        if (generation == m_generation)
            then(*result);
    });
}

StatusController::StatusController(shell::Workspace *workspace, shell::OverviewPage *page,
                                   InvocationFactory invocation)
    : QObject(page), m_workspace(workspace), m_page(page), m_invocation(std::move(invocation))
{
    using shell::StatusSchedule;
    StatusSchedule *schedule = page->schedule();
    new MonthController(workspace, page->cost(), m_invocation);
    for (Query *query : {&m_status, &m_usage, &m_answers, &m_drift})
        connect(&query->command, &BackgroundCommand::output, this,
                [query](const QByteArray &bytes) { query->output += bytes; });
    connect(schedule, &StatusSchedule::cancelAsked, this, &StatusController::cancel);
    connect(schedule, &StatusSchedule::statusAsked, this,
            [this] { start(m_status, {u"status"_s, u"--all"_s, u"--billed"_s, u"--quick"_s, u"--json"_s}); });
    connect(schedule, &StatusSchedule::driftAsked, this, [this](bool writesReport) {
        start(m_drift,
              {u"state"_s, u"query"_s, u"--json"_s, writesReport ? u"--report"_s : u"--no-report"_s});
    });
    connect(schedule, &StatusSchedule::answersAsked, this, &StatusController::askInstances);
    connect(schedule, &StatusSchedule::usageAsked, this, [this] {
        const QStringList inView = m_page->list()->instancesInView();
        const auto all =
            std::ranges::count_if(m_workspace->live()->summary()->rows, &overview::DeployedRow::isInstance);
        readUsage(inView.size() < all ? inView : QStringList());
    });
    connect(&m_status.command, &BackgroundCommand::finished, this,
            [this](int, const QString &errors) { takeStatus(errors); });
    connect(&m_usage.command, &BackgroundCommand::finished, this,
            [this](int, const QString &errors) { takeUsage(errors); });
    connect(
        &m_drift.command, &BackgroundCommand::finished, this, [this, schedule](int, const QString &errors) {
            parse(
                [output = m_drift.output, errors] {
                    return overview::DriftCheck::fromOutput(output, errors, QDateTime::currentDateTimeUtc());
                },
                [schedule](const overview::DriftCheck &drift) { schedule->setDrift(drift); });
        });
    connect(&m_answers.command, &BackgroundCommand::finished, this, [this] {
        const auto read = [output = m_answers.output, key = cacheKey(),
                           existing = m_workspace->live()->status().instances] {
            const QList<operations::InstanceStatus> answers = operations::instanceStatusesFromJson(output);
            if (!existing.isEmpty())
                keepPeopleReports(key, answers, existing);
            return answers;
        };
        parse(read, [this](const QList<operations::InstanceStatus> &answers) {
            m_page->schedule()->setAnswers(answers);
        });
        m_asked.clear();
        askInstances({});
    });
    for (const auto signal : {&shell::Workspace::projectChanged, &shell::Workspace::targetChanged})
        connect(workspace, signal, this, [this] {
            m_asked.clear();
            m_waiting.clear();
            loadLastKnown();
            loadPeopleReports();
        });
}

void StatusController::start(Query &query, const QStringList &arguments)
{
    query.output.clear();
    query.command.start(m_invocation(arguments));
}

void StatusController::cancel()
{
    ++m_generation;
    for (Query *query : {&m_status, &m_usage, &m_answers, &m_drift})
        query->command.cancel();
    m_waiting += std::exchange(m_asked, {}); // they are asked after the next status
}

QString StatusController::cacheKey() const
{
    return run::targetName(m_workspace->target()) + u' ' + m_workspace->root();
}

void StatusController::loadLastKnown()
{
    if (m_workspace->root().isEmpty())
        return;
    const auto load = [key = cacheKey()] {
        const auto status = operations::deploymentStatusFromJson(lastStatusFile(key).read());
        std::optional<overview::UsageReport> usage =
            overview::UsageReport::fromOutput(lastUsageFile(key).read());
        if (usage && usage->read < overview::startOfMonth(QDateTime::currentDateTimeUtc()))
            usage.reset();
        return std::pair(status ? std::optional(*status) : std::nullopt, usage);
    };
    shell::workElsewhere(this, load, [this, key = cacheKey()](const auto &known) {
        if (key == cacheKey() && (known->first || known->second))
            m_workspace->live()->setLastKnown(known->first, known->second);
    });
}

void StatusController::loadPeopleReports()
{
    shell::workElsewhere(
        this, [key = cacheKey()] { return readPeopleReports(key); },
        [this, key = cacheKey()](const auto &reports) {
            if (key == cacheKey() && !reports->isEmpty())
                m_workspace->live()->addPeopleReports(*reports);
        });
}

// The command also prints a status when it fails to read a part of it.
void StatusController::takeStatus(const QString &errors)
{
    const auto read = [output = m_status.output, errors, key = cacheKey()] {
        Result<operations::DeploymentStatus> status = operations::deploymentStatusFromJson(output);
        if (!status && !errors.isEmpty())
            status.error().message = errors;
        if (status &&
            !std::ranges::contains(status->instances, u"unknown"_s, &operations::InstanceStatus::state))
            std::ignore = lastStatusFile(key).write(output); // without it, the next start only shows less
        return status;
    };
    parse(read, [this](const Result<operations::DeploymentStatus> &status) {
        m_page->schedule()->setStatus(status);
        askInstances({});
    });
}

void StatusController::readUsage(const QStringList &instances)
{
    QStringList arguments{u"cost"_s, u"--json"_s, u"--so-far"_s};
    for (const QString &name : instances)
        arguments << u"--instance="_s + name;
    m_isUsagePartial = !instances.isEmpty();
    start(m_usage, arguments);
}

void StatusController::takeUsage(const QString &errors)
{
    const auto read = [output = m_usage.output, isPartial = m_isUsagePartial, key = cacheKey()] {
        std::optional<overview::UsageReport> usage = overview::UsageReport::fromOutput(output);
        if (usage && !isPartial && usage->problem.isEmpty())
            std::ignore = lastUsageFile(key).write(output);
        return usage;
    };
    parse(read,
          [this, errors, isPartial = m_isUsagePartial](const std::optional<overview::UsageReport> &usage) {
              overview::UsageReport known = m_workspace->live()->facts().usage;
              if (!usage)
                  known.problem = errors;
              else if (isPartial)
                  known.items.insert(usage->items); // a total needs all of them
              else
                  known = *usage;
              m_workspace->live()->setUsage(known);
              if (isPartial)
                  readUsage({});
          });
}

void StatusController::askInstances(const QStringList &names)
{
    m_waiting += names;
    m_waiting.removeDuplicates();
    if (!m_asked.isEmpty() || m_waiting.isEmpty())
        return;
    m_asked = std::exchange(m_waiting, {});
    start(m_answers, QStringList{u"status"_s, u"--logins"_s, u"--json"_s} + m_asked);
}

} // namespace csis::studio

#include "moc_statuscontroller.cpp"
