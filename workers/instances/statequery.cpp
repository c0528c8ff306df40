// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/statequery.h"

#include "core/aws/addresses.h"
#include "core/aws/projecttag.h"
#include "core/config/runtimes.h"
#include "core/config/sourcetree.h"
#include "core/operations/drifttext.h"
#include "core/pending/pendingchanges.h"
#include "workers/cloud/accounts.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/instances/accountdrift.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/loststates.h"
#include "workers/instances/storageimport.h"
#include "workers/process/hints.h"
#include "workers/runs/events.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDateTime>
#include <QDir>
#include <QJsonDocument>
#include <QUrl>

#include <algorithm>
#include <map>
#include <thread>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

operations::StateReport forStorage(operations::StateReport report)
{
    const process::CommandHints hints = process::hints().portable();
    for (QString &reason : report.unavailable)
        reason = hints.fill(reason);
    for (operations::Drift &drift : report.drift)
        drift.detail = hints.fill(drift.detail);
    return report;
}

using operations::Wanted;

/// One runtime's account. Of each kind everything is asked for at once: a tree may have thousands.
class Account
{
public:
    Account(Result<cloud::AwsClient> client, const model::GlobalSettings &settings) : m_client(std::move(client)), m_settings(settings) {}

    // Another project's AMI counts only if this one has recorded it.
    Result<QList<live::OwnImage>> images(const meta::MetaState &meta)
    {
        // Every query goes on to these two lists, so they are asked for at the same time.
        const std::jthread machines([this] { std::ignore = all(u"instance"_s); });
        const std::jthread volumes([this] { std::ignore = all(u"ebs"_s); });
        Result<QList<live::OwnImage>> found = m_client ? m_client->ownImages() : std::unexpected(m_client.error());
        if (found) {
            found->removeIf([&](const live::OwnImage &image) {
                return aws::isForeign(m_settings, image.tags) && !std::ranges::contains(meta.lineage, image.id, &meta::BuildRecord::buildId);
            });
        }
        return found;
    }

    QString newestSnapshotOf(const QString &volume)
    {
        if (!m_snapshots)
            m_snapshots = m_client->snapshotsNamed({});
        QMap<QString, QString> byTime;
        for (const live::Resource &one : m_snapshots->value_or(QList<live::Resource>())) {
            if (one.state == "completed"_L1 && one.settings.value(u"volume"_s) == volume)
                byTime.insert(one.settings.value(u"started"_s), one.id);
        }
        return byTime.isEmpty() ? QString() : byTime.last();
    }

    Result<std::optional<live::Machine>> machine(const Wanted &wanted)
    {
        if (!m_client)
            return std::unexpected(m_client.error());
        if (!m_machines)
            m_machines = m_client->machinesNamed({});
        if (!*m_machines)
            return std::unexpected(m_machines->error());
        const Result<live::Machine> found = cloud::machineAmong(**m_machines, wanted.lookup, wanted.id);
        if (found)
            return std::optional(*found);
        return found.error().id == "machine.absent"_L1 ? Result<std::optional<live::Machine>>(std::nullopt) : std::unexpected(found.error());
    }

    Result<std::optional<live::Resource>> storage(const Wanted &wanted)
    {
        if (!m_client)
            return std::unexpected(m_client.error());
        if (wanted.type == "s3"_L1)
            return bucket(wanted.lookup);
        if (wanted.type == "efs"_L1)
            return fileSystem(wanted);
        Listed &disks = wanted.archived ? m_snapshots : m_volumes;
        if (!disks)
            disks = wanted.archived ? m_client->snapshotsNamed({}) : m_client->volumesNamed({});
        if (!*disks)
            return std::unexpected(disks->error());
        return find(**disks, wanted);
    }

    Result<QList<live::Resource>> all(const QString &type)
    {
        if (!m_client)
            return std::unexpected(m_client.error());
        if (type != "instance"_L1) {
            Listed &listed = type == "efs"_L1 ? m_fileSystems : m_volumes;
            if (!listed)
                listed = type == "efs"_L1 ? m_client->fileSystems() : m_client->volumesNamed({});
            return *listed;
        }
        if (!m_machines)
            m_machines = m_client->machinesNamed({});
        return m_machines->transform([](const QList<live::Machine> &machines) {
            QList<live::Resource> resources;
            for (const live::Machine &machine : machines)
                resources.append({machine.id, machine.state, 0, machine.tags, {}});
            return resources;
        });
    }

private:
    using Listed = std::optional<Result<QList<live::Resource>>>; ///< nothing until it is asked for

    // By name, the project's own resource comes before one without a tag, and another project's never matches.
    std::optional<live::Resource> find(const QList<live::Resource> &all, const Wanted &wanted) const
    {
        std::optional<live::Resource> untagged;
        for (const live::Resource &one : all) {
            if (wanted.id.isEmpty() ? one.tags.value(u"Name"_s) != wanted.lookup : one.id != wanted.id)
                continue;
            if (!wanted.id.isEmpty() || aws::isOwn(m_settings, one.tags))
                return one;
            if (!untagged && !aws::isForeign(m_settings, one.tags))
                untagged = one;
        }
        return untagged;
    }

    Result<std::optional<live::Resource>> bucket(const QString &name) const
    {
        const Result<QByteArray> body = m_client->get(u"s3"_s, name + u"?tagging="_s);
        live::Resource found{name, u"active"_s, 0, {}, {}};
        if (!body) {
            if (body.error().code == "NoSuchBucket"_L1 || body.error().code == "404"_L1)
                return std::nullopt;
            if (body.error().code != "NoSuchTagSet"_L1)
                return std::unexpected(body.error());
        } else if (const Result<live::AwsTags> tags = live::readBucketTags(*body)) {
            found.tags = *tags;
        }
        const Result<QByteArray> lifecycle = m_client->get(u"s3"_s, name + u"?lifecycle="_s);
        if (lifecycle || lifecycle.error().code == "NoSuchLifecycleConfiguration"_L1)
            found.hasLifecycle = lifecycle.has_value();
        const auto setting = [&](const QString &resource) {
            return m_client->get(u"s3"_s, name + u'?' + resource + u'=').and_then([](const QByteArray &xml) { return live::parse(xml, {}); });
        };
        if (const auto block = setting(u"publicAccessBlock"_s); block || block.error().code == "NoSuchPublicAccessBlockConfiguration"_L1) {
            constexpr qsizetype switches = 4;
            const bool isBlocked = block && std::ranges::count_if(block->children, [](const live::Element &one) { return one.text.toLower() == "true"_L1; }) == switches;
            found.settings.insert(u"public_access"_s, isBlocked ? u"blocked"_s : u"not blocked"_s);
        }
        if (const auto versioning = setting(u"versioning"_s))
            found.settings.insert(u"versioning"_s, (*versioning)["Status"_L1].isMissing() ? u"off"_s : (*versioning)["Status"_L1].text);
        return found;
    }

    Result<std::optional<live::Resource>> fileSystem(const Wanted &wanted)
    {
        if (!m_fileSystems)
            m_fileSystems = m_client->fileSystems();
        if (!*m_fileSystems)
            return std::unexpected(m_fileSystems->error());
        std::optional<live::Resource> found = find(**m_fileSystems, wanted);
        if (found) {
            const Result<QByteArray> body = m_client->get(u"efs"_s, u"2015-02-01/file-systems/%1/lifecycle-configuration"_s.arg(found->id));
            if (const Result<bool> has = body ? live::readFileSystemLifecycle(*body) : std::unexpected(body.error()))
                found->hasLifecycle = *has;
        }
        return found;
    }

    Result<cloud::AwsClient> m_client;
    const model::GlobalSettings &m_settings;
    Listed m_fileSystems;
    Listed m_volumes;
    Listed m_snapshots;
    std::optional<Result<QList<live::Machine>>> m_machines;
};

/// The accounts of a project's runtimes, each signed in to when it is first needed.
class Accounts
{
public:
    Accounts(const config::Configuration &configuration, const QProcessEnvironment &environment) : m_configuration(configuration), m_environment(environment) {}

    Account &operator()(const QString &name)
    {
        // Nobody waits long for an answer that a run can do without.
        const cloud::RetryPolicy retries{.attempts = 2};
        const auto known = m_accounts.find(name);
        if (known != m_accounts.end())
            return known->second;
        const auto *runtime = m_configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, name);
        return m_accounts.emplace(name, Account(cloud::clientOf(*runtime, m_environment, retries), m_configuration.settings)).first->second;
    }

    Result<QList<operations::Untracked>> untracked(const meta::MetaState &meta, const QList<model::ItemRef> &items)
    {
        return operations::findUntracked(m_configuration, meta, items, [this](const QString &runtime, const QString &type) { return (*this)(runtime).all(type); });
    }

    Result<QList<operations::Untracked>> unrecorded(const meta::MetaState &meta)
    {
        return operations::findUnrecorded(m_configuration, meta, [this](const QString &runtime, const QString &type) { return (*this)(runtime).all(type); });
    }

private:
    const config::Configuration &m_configuration;
    const QProcessEnvironment &m_environment;
    std::map<QString, Account> m_accounts;
};

bool sessionsLast(const config::Configuration &configuration, const QProcessEnvironment &environment, QStringList &lines)
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const int minutes = configuration.settings.config.expectedRunMinutes;
    bool last = true;
    for (const live::SessionState &one : cloud::sessionsOf(config::awsRuntimes(configuration), environment, now)) {
        lines.append(live::sessionLine(one, now, minutes));
        last = last && !live::isUnusable(one) && !live::isShort(one, now, minutes);
    }
    return last;
}

} // namespace

operations::Reality askReality(const config::Configuration &configuration, const meta::MetaState &meta, const QProcessEnvironment &environment)
{
    Accounts account(configuration, environment);
    const operations::Questions questions = operations::questionsOf(configuration, meta);
    operations::Reality reality;
    for (const QString &runtime : questions.runtimes)
        reality.images.insert(runtime, account(runtime).images(meta));
    for (const Wanted &wanted : questions.storages) {
        const auto found = *reality.storages.insert(wanted.name, account(wanted.runtime).storage(wanted));
        if (found && !*found && wanted.id.startsWith("vol-"_L1) && meta.storageState.value(wanted.name).state == "active"_L1)
            reality.newestSnapshots.insert(wanted.name, account(wanted.runtime).newestSnapshotOf(wanted.id));
    }
    for (const Wanted &wanted : questions.instances)
        reality.instances.insert(wanted.name, account(wanted.runtime).machine(wanted));
    QList<model::ItemRef> declared;
    for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
        for (const QString &name : configuration.names(kind))
            declared.append({kind, name});
    }
    reality.untracked = account.untracked(meta, declared);
    reality.unrecorded = account.unrecorded(meta);
    return reality;
}

Result<std::optional<live::Resource>> askStorage(const config::Configuration &configuration, const Wanted &wanted, const QProcessEnvironment &environment)
{
    return Accounts(configuration, environment)(wanted.runtime).storage(wanted);
}

QList<Result<std::optional<live::Resource>>> askStorages(const config::Configuration &configuration, const QList<Wanted> &storages,
                                                         const QProcessEnvironment &environment)
{
    Accounts account(configuration, environment);
    QList<Result<std::optional<live::Resource>>> found;
    for (const Wanted &wanted : storages)
        found.append(account(wanted.runtime).storage(wanted));
    return found;
}

Result<QList<operations::Untracked>> askUntracked(const config::Configuration &configuration, const meta::MetaState &meta,
                                                  const QList<model::ItemRef> &items, const QProcessEnvironment &environment)
{
    return Accounts(configuration, environment).untracked(meta, items);
}

Result<QList<operations::Untracked>> askUnrecorded(const LoadedTree &tree)
{
    return environmentForTarget(tree, QProcessEnvironment::systemEnvironment()).and_then([&](const QProcessEnvironment &environment) {
        return Accounts(*tree.configuration, environment).unrecorded(tree.meta);
    });
}

Result<operations::StateReport> queryState(LoadedTree &tree, const QString &run, const QProcessEnvironment &environment, bool contact,
                                           const QList<gate::GuardSanction> &allowed)
{
    operations::Reality reality;
    if (contact)
        reality = askReality(*tree.configuration, tree.meta, environment);
    reality.asked = contact;
    operations::StateReport report = operations::compareState(*tree.configuration, tree.meta, reality, run);
    for (operations::Drift &drift : report.drift) {
        const QString module = aws::moduleAddress({drift.kind + u's', drift.name});
        drift.hard = drift.hard && std::ranges::none_of(allowed, [&](const gate::GuardSanction &one) {
            return one.rule == "recreate"_L1 && gate::sanctions(module, one.address);
        });
    }
    // A dry run leaves no report where there is nothing to say.
    if (!contact && tree.stateReport.isEmpty() && report.drift.isEmpty())
        return report;
    QByteArray bytes = contact ? forStorage(report).encode() : operations::withRecordsOf(forStorage(report), tree.stateReport);
    if (tree.configuration->opened)
        bytes = tree.configuration->opened->conceal(QString::fromUtf8(bytes)).toUtf8();
    if (const auto written = files::replaceFile(QDir(tree.configuration->root).filePath(targetPath(tree.target, config::stateReportFile)), bytes); !written)
        return std::unexpected(written.error());
    tree.stateReport = bytes;
    return report;
}

CommandAnswer stateQuery(const StateRequest &request, const QProcessEnvironment &caller, QJsonObject *json)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<QProcessEnvironment> environment = environmentForTarget(*tree, caller);
    if (!environment)
        return {1, {}, {u"state: "_s + environment.error().message}};
    CommandAnswer answer;
    const bool lasting = sessionsLast(*tree->configuration, *environment, answer.err);
    Result<operations::StateReport> report = queryState(*tree, runId(started), *environment, true);
    if (!report)
        return {1, {}, {u"state: "_s + report.error().message}};
    addAccountDrift(*report, *tree, *environment); // a run has its own check of that
    answer.out = operations::DriftText::whole(*report, !process::hints().isForStudio);
    if (lasting)
        answer.err.clear();
    const LaunchScripts scripts = readLaunchScripts(*tree->configuration, tree->meta, *environment);
    answer.err += scripts.problems + pending::pendingChanges(*tree->configuration, tree->meta, {.launchScripts = scripts.byId}).insideNotes();
    if (json)
        *json = QJsonDocument::fromJson(forStorage(*report).encode()).object();
    if (report->hasNoAnswer)
        answer.err.append(tr("Nothing could be checked. Sign in or fix the cause above, and check again."));
    answer.exit = report->isHard() || report->hasNoAnswer || (request.strict && (report->isStrictlyWrong() || !lasting)) ? 1 : 0;
    return answer;
}

CommandAnswer stateImport(const StateRequest &request, const QProcessEnvironment &caller)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const Result<QProcessEnvironment> environment = environmentForTarget(*tree, caller);
    if (!environment)
        return refusal(u"state: "_s + environment.error().message);
    operations::Reality reality = askReality(*tree->configuration, tree->meta, *environment);
    const CommandAnswer rebuilt = request.import.storages ? importLostStates(request.tree, *tree, reality) : CommandAnswer();
    if (rebuilt.exit != 0)
        return rebuilt;
    CommandAnswer adapted = request.import.storages ? importForeignStorages(request.tree, *tree, reality) : CommandAnswer();
    adapted.out = rebuilt.out + adapted.out;
    if (!adapted.out.isEmpty())
        tree = loadTree(request.tree, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const QList<meta::BuildRecord> before = tree->meta.lineage;
    const auto takeOver = [&](const LoadedTree &now, const lifecycle::Occasion &occasion) -> Result<operations::RecordChange> {
        const auto isIn = [](const QList<meta::BuildRecord> &lineage, const QString &id) {
            return std::ranges::find(lineage, id, &meta::BuildRecord::buildId) != lineage.end();
        };
        // What somebody disposed of since the account was asked is not foreign: it is gone.
        for (Result<QList<live::OwnImage>> &images : reality.images) {
            if (images)
                images->removeIf([&](const live::OwnImage &image) { return isIn(before, image.id) && !isIn(now.meta.lineage, image.id); });
        }
        operations::RecordChange change = operations::importState(now.configuration->forEmission(), now.meta, reality, request.import, occasion.run);
        const QString imported = change.lines.join(u", "_s);
        change.lines = adapted.out;
        if (!imported.isEmpty() || adapted.out.isEmpty())
            change.lines.append(imported.isEmpty() ? u"nothing foreign to import"_s : u"imported: "_s + imported);
        for (const QString &one : operations::compareState(*now.configuration, now.meta, reality, occasion.run).unavailable)
            change.lines.append(u"  unavailable: "_s + one);
        return change;
    };
    CommandAnswer answer = changeRecords(*tree, request.tree.root, {runId(started), recordTime()}, takeOver);
    answer.err += adapted.err;
    answer.exit = std::max(answer.exit, adapted.exit);
    return answer;
}

} // namespace csis::runs
