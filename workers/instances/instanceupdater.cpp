// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/instanceupdater.h"

#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/gate/datalesstypes.h"

#include "core/operations/verification.h"
#include "workers/cloud/instancecommand.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QMutex>
#include <QThreadPool>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr int commandSeconds = 300;

/// What a plan does to one instance.
struct PlannedInstance
{
    QString id; ///< empty if the plan creates or deletes the instance
    QString state;
    bool changesAccounts = false;
    QStringList attaches;
};

QHash<QString, PlannedInstance> plannedInstances(const gate::DetailedPlan &plan)
{
    QHash<QString, PlannedInstance> byModule;
    for (const gate::ResourceChange &change : plan.resources) {
        if (!change.isCurrent())
            continue;
        PlannedInstance &instance = byModule[change.module];
        if (change.type == "aws_instance"_L1 && !change.destroys()) {
            instance.id = change.priorId();
            instance.state = change.before["instance_state"_L1].toString();
        } else if (change.type == "aws_volume_attachment"_L1 && change.creates()) {
            instance.attaches.append(change.index.toString());
        } else if (gate::isAccountList(change.address) && change.action == gate::PlanAction::Update) {
            instance.changesAccounts |= change.before["value"_L1] != change.after["value"_L1];
        }
    }
    return byModule;
}

} // namespace

/// The update of one instance, and its last answer.
struct InstanceUpdater::Job
{
    QString name;
    QString id;
    operations::LiveUpdate update;
    meta::InstanceContents known;
    bool revokesAccess = false;
    bool hasBoundary = false;
    Result<live::Invocation> answer = {};
    operations::LiveUpdate::Outcome outcome = {};

    bool isFirstBoot() const { return known.hasReconciler && known.report.time.isEmpty(); }

    bool isUnreachable() const { return cloud::isUndelivered(answer); }

    /// Repeats the update while something may still succeed by itself.
    void run(const cloud::AwsClient &client, const cloud::Progress &progress)
    {
        const auto limit = cloud::reportWaitLimit().value_or(std::chrono::seconds(isFirstBoot() ? 600 : 90));
        const QDeadlineTimer longestInstallation(cloud::reportWaitLimit() ? std::chrono::hours(0)
                                                                          : std::chrono::hours(1));
        const qint64 attempt = QDateTime::currentMSecsSinceEpoch();
        QDeadlineTimer deadline(limit);
        progress((isFirstBoot() ? tr("Waiting for the report of instance %1 (%2)")
                                : tr("Updating instance %1 (%2)"))
                     .arg(name, id));
        QString shown;
        const cloud::Progress show = [&](const QString &text) {
            if (std::exchange(shown, text) != text)
                progress(text);
        };
        std::ignore = cloud::waitUntil(client, {.firstPause = std::chrono::seconds(3)}, [&] {
            QDateTime now;
            const auto script = [&](const QDateTime &givesUp) {
                now = QDateTime::currentDateTimeUtc();
                return update.script(now, givesUp, attempt);
            };
            answer =
                cloud::runOnInstance(client, {name, id, script, commandSeconds, u"update "_s + name, show});
            outcome = update.outcome(answer ? answer->out : QString(), now);
            if (outcome.isInstalling && !longestInstallation.hasExpired())
                deadline.setRemainingTime(limit);
            if (answer && answer->status == "TimedOut"_L1 && !isUnreachable() && !outcome.hasReport)
                outcome.awaited.append(tr("Systems Manager reports %1").arg(answer->status));
            // A first boot can take longer to reach its agent than a start does.
            const bool isStarting = isUnreachable() && isFirstBoot();
            if ((!isStarting && outcome.awaited.isEmpty()) || deadline.hasExpired())
                return true;
            show(isStarting ? tr("Instance %1 has just started. Waiting for its SSM agent.").arg(name)
                            : tr("Waiting for instance %1: %2").arg(name, outcome.awaited.join(u"; "_s)));
            return false;
        });
    }
};

InstanceUpdater::InstanceUpdater(LoadedTree &tree, QString root, QProcessEnvironment environment,
                                 cloud::Progress progress)
    : m_tree(tree), m_configuration(configurationForTarget(tree)), m_root(std::move(root)),
      m_environment(std::move(environment)), m_progress(std::move(progress))
{
}

Result<QList<events::SideEffect>> InstanceUpdater::list(const gate::DetailedPlan &plan) const
{
    const QHash<QString, PlannedInstance> planned = plannedInstances(plan);
    QMap<QString, QString> kept;
    QMap<QString, QString> running;
    for (const model::Instance &instance : m_configuration->instances) {
        const PlannedInstance change = planned.value(aws::moduleAddress(instance.ref()));
        if (instance.type != m_root || change.id.isEmpty())
            continue;
        kept.insert(instance.name, change.id);
        if (!change.state.startsWith("stop"_L1)) {
            running.insert(instance.name, change.id);
            continue;
        }
        for (const QString &name : change.attaches) {
            if (const model::Storage *storage = m_configuration->storage(name);
                storage && aws::couldMistakeAtBoot(*m_configuration, *storage, m_tree.meta, instance.name))
                return failureWith(u"side-effect.unsafe"_s, mistakenVolumeMessage(instance.name, name),
                                   {{}, {Remedies::start(instance.name)}});
        }
    }
    const LaunchScripts scripts = readLaunchScripts(*m_configuration, m_tree.meta, running, m_environment);
    if (!scripts.problems.isEmpty())
        return failure(u"live.unknown"_s, scripts.problems.join(u'\n'));

    lifecycle::InstanceUpdates updates(*m_configuration, m_tree.meta);
    QList<events::SideEffect> effects;
    for (const auto &[name, id] : kept.asKeyValueRange()) {
        const std::optional<aws::InstanceView> view = updates.viewOf(*m_configuration->instance(name));
        std::optional<meta::InstanceContents> known = updates.known(name, id, scripts.byId);
        if (!view || !view->isLive || !known)
            continue;
        if (const QString conflict = updates.uidConflict(*view, *known, running.contains(name));
            !conflict.isEmpty())
            return failureWith(u"side-effect.unsafe"_s, conflict,
                               {{}, running.contains(name) ? QList<Remedy>() : QList{Remedies::start(name)}});
        const PlannedInstance change = planned.value(view->module());
        known->fileSystems.removeIf([&](const auto &entry) { return change.attaches.contains(entry.key()); });
        known->report.confirmed &= !change.changesAccounts;
        const QStringList changes = updates.compare(*view, *known).changes;
        if (running.contains(name) && !changes.isEmpty())
            effects.append({effectName(terraform::EffectKind::UpdateInstances) + u':' + m_root,
                            events::EffectKind::UpdateInstances, view->ref(), id,
                            tr("Update instance %1 (%2): %3").arg(name, id, changes.join(u"; "_s))});
    }
    return effects;
}

Result<void> InstanceUpdater::perform(const cloud::AwsClient &client, const QMap<QString, QString> &instances)
{
    constexpr int parallelUpdates = 8;
    QStringList problems;
    QList<Remedy> remedies;
    const auto report = [&](const QString &name, const Error &error) {
        remedies += adviceOf(error).remedies;
        problems.append(
            tr("Instance %1 (%2) is not up to date: %3").arg(name, instances.value(name), error.message));
    };
    // The threads only talk to AWS. The project and its meta-state stay with this one.
    QThreadPool pool;
    pool.setMaxThreadCount(parallelUpdates);
    std::map<QString, Result<QString>> launchScripts;
    for (const auto &[name, id] : instances.asKeyValueRange())
        pool.start(
            [&script = launchScripts[name], client, id] { script = cloud::launchScriptOf(client, id); });
    pool.waitForDone();
    std::vector<Job> jobs;
    for (const auto &[name, id] : instances.asKeyValueRange()) {
        if (Result<Job> job = prepare(launchScripts[name], name, id, operations::LiveUpdate::Action::Update))
            jobs.push_back(std::move(*job));
        else
            report(name, job.error());
    }
    QMutex printing;
    const cloud::Progress progress = [&](const QString &line) {
        const QMutexLocker lock(&printing);
        m_progress(line);
    };
    for (Job &job : jobs)
        pool.start([&job, &progress, client] { job.run(client, progress); });
    pool.waitForDone();
    for (const Job &job : jobs) {
        if (const Result<void> finished = finish(job); !finished)
            report(job.name, finished.error());
    }
    if (problems.isEmpty())
        return {};
    return failureWith(u"live.failed"_s, problems.join(u'\n') + u'\n' + tr("Fix the cause, and apply again."),
                       {{}, remedies});
}

Result<void> InstanceUpdater::secureSsh(const cloud::AwsClient &client, const QString &name,
                                        const QString &id) const
{
    const Result<live::Invocation> answer =
        prepare(cloud::launchScriptOf(client, id), name, id, operations::LiveUpdate::Action::Secure)
            .and_then([&](const Job &job) {
                const auto script = [&](const QDateTime &givesUp) {
                    return job.update.script(QDateTime::currentDateTimeUtc(), givesUp);
                };
                return cloud::runOnInstance(
                    client, {name, id, script, commandSeconds, u"secure "_s + name, m_progress});
            });
    if (answer && operations::isSimulated(answer->out)) {
        m_progress(tr("Password logins are off on instance %1 (simulated)").arg(name));
        return {};
    }
    if (answer && operations::reportIn(answer->out)
                      .value("upkeep"_L1)["entries"_L1]
                      .toArray()
                      .contains(QString(aws::keysOnlyEntry)))
        return {};
    constexpr qsizetype longestCause = 500;
    const QString cause = !answer                 ? answer.error().message
                          : answer->err.isEmpty() ? tr("it has not confirmed that password logins are off")
                                                  : answer->err.simplified().right(longestCause);
    return failureWith(
        u"live.failed"_s,
        tr("The SSH port of instance %1 stays closed: %2. Fix the cause, and apply again.").arg(name, cause),
        {{}, answer ? QList<Remedy>() : answer.error().advice.remedies});
}

Result<InstanceUpdater::Job> InstanceUpdater::prepare(const Result<QString> &launchScript,
                                                      const QString &name, const QString &id,
                                                      operations::LiveUpdate::Action action) const
{
    if (!launchScript)
        return std::unexpected(launchScript.error());
    lifecycle::InstanceUpdates updates(*m_configuration, m_tree.meta);
    const model::Instance *instance = m_configuration->instance(name);
    const std::optional<aws::InstanceView> view = instance ? updates.viewOf(*instance) : std::nullopt;
    const std::optional<meta::InstanceContents> known = updates.known(name, id, {{id, *launchScript}});
    if (!view || !known)
        return failure(u"live.undeclared"_s, tr("it is no longer declared"));

    return Job{
        .name = name,
        .id = id,
        .update = {action, *m_configuration, m_tree.meta, *view, *known, *launchScript},
        .known = *known,
        .revokesAccess = !updates.compare(*view, *known).revoked.isEmpty(),
        .hasBoundary =
            !m_configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, view->runtime.name)
                 ->permissionsBoundary.isEmpty()};
}

Result<void> InstanceUpdater::finish(const Job &job)
{
    const Result<live::Invocation> &answer = job.answer;
    meta::InstanceContents contents = job.outcome.contents;
    meta::InstanceReport &report = contents.report;
    report.confirmed &= job.outcome.hasReport;
    if (Result<void> recorded = recordContents(m_tree, job.name, contents); !recorded)
        return recorded;
    if (!job.outcome.hasReport) {
        const QString cause =
            answer ? job.outcome.awaited.value(0, tr("Systems Manager reports %1").arg(answer->status) +
                                                      u' ' + answer->err.simplified().right(500))
                   : answer.error().message;
        const QList<Remedy> remedies = answer ? QList<Remedy>() : answer.error().advice.remedies;
        if (job.isFirstBoot())
            return failureWith(
                u"live.failed"_s,
                tr("%1. It stays unconfirmed; see `%2` and `%3`.")
                        .arg(cause.trimmed(), mention(Remedies::bootMessages(job.name)),
                             mention(Remedies::checkAccount())) +
                    (job.hasBoundary ? u' ' + tr("The permissions boundary must allow Systems Manager too.")
                                     : QString()),
                {{}, remedies + QList{Remedies::bootMessages(job.name), Remedies::checkAccount()}});
        if (job.revokesAccess || !job.isUnreachable())
            return failureWith(u"live.failed"_s, cause, {{}, remedies});
        m_progress(tr("Instance %1 stays pending: %2").arg(job.name, cause));
        return {};
    }
    for (const QString &line : report.lines())
        m_progress(job.name + u": "_s + line);
    if (!report.confirmed)
        return failure(u"live.failed"_s,
                       (report.problems.isEmpty() ? job.outcome.awaited : report.problems).join(u'\n'));
    // No update can change that, so only the apply that learns of it fails.
    if (report.hasUserdataFailed() && !job.known.report.hasUserdataFailed())
        return failureWith(u"live.failed"_s,
                           tr("its userdata failed (%1). It runs only once; see `%2`, and use `%3` to"
                              " run it again.")
                               .arg(report.userdata, mention(Remedies::bootMessages(job.name)),
                                    mention(Remedies::replace(job.name))),
                           {{}, {Remedies::bootMessages(job.name), Remedies::replace(job.name)}});
    if (!job.isFirstBoot())
        m_progress((report.simulated ? tr("Updated instance %1 (simulated)") : tr("Updated instance %1"))
                       .arg(job.name));
    return {};
}

QString mistakenVolumeMessage(const QString &instance, const QString &storage)
{
    return tr("Instance '%1' is stopped, and could mistake the restored storage '%2' for its original "
              "when it boots. Run `%3`, and apply again.")
        .arg(instance, storage, mention(Remedies::start(instance)));
}

Result<void> recordContents(LoadedTree &tree, const QString &name, const meta::InstanceContents &contents)
{
    const CommandAnswer answer = changeRecords(
        tree, tree.configuration->root, {}, [&](const LoadedTree &current, const lifecycle::Occasion &) {
            meta::Resources resources(current.meta);
            meta::ResourceRecord entry = resources.find(aws::instancesKind, name);
            entry.contents = contents;
            resources.set(aws::instancesKind, name, entry);
            return operations::RecordChange{{{meta::file::resources, resources.encode()}}, {}};
        });
    return answer.exit == 0 ? Result<void>() : failure(u"records.refused"_s, answer.err.join(u'\n'));
}

LaunchScripts readLaunchScripts(const config::Configuration &configuration, const meta::MetaState &meta,
                                const QMap<QString, QString> &instances,
                                const QProcessEnvironment &environment)
{
    lifecycle::InstanceUpdates updates(configuration, meta);
    std::map<QString, Result<MachineAccess>> accessByBuilder;
    LaunchScripts scripts;
    for (const auto &[name, id] : instances.asKeyValueRange()) {
        const model::Instance *instance = configuration.instance(name);
        if (!instance || !updates.needsLaunchScript(*instance, id))
            continue;
        if (!accessByBuilder.contains(instance->type))
            accessByBuilder.emplace(
                instance->type, accessTo(u"sign-in"_s, configuration, name, environment, SessionUse::None));
        Result<MachineAccess> &access = accessByBuilder.at(instance->type);
        const Result<QString> script =
            access.and_then([&](const MachineAccess &one) { return cloud::launchScriptOf(one.client, id); });
        if (script) {
            scripts.byId.insert(id, *script);
        } else if (script.error().code != "InvalidInstanceID.NotFound"_L1) {
            scripts.problems.append(
                tr("The accounts of instance '%1' were not checked: %2").arg(name, script.error().message));
            access = std::unexpected(script.error()); // the others would wait for the same failure
        }
    }
    return scripts;
}

LaunchScripts readLaunchScripts(const config::Configuration &configuration, const meta::MetaState &meta,
                                const QProcessEnvironment &environment)
{
    QMap<QString, QString> instances;
    for (const QString &name : meta.launchParams.keys())
        instances.insert(name, meta::instanceId(meta, name));
    return readLaunchScripts(configuration, meta, instances, environment);
}

} // namespace csis::runs
