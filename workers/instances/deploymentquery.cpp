// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/deploymentquery.h"

#include "core/aws/addresses.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/place.h"
#include "core/aws/removalrecords.h"
#include "core/base/remedies.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "workers/instances/scheduledwork.h"
#include "workers/instances/snapshots.h"
#include "workers/instances/statequery.h"
#include "workers/instances/statusquery.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using operations::StorageStatus;
using operations::Wanted;

/// Adds the storages that meta-state has as applied to a status.
class StorageQuery
{
public:
    StorageQuery(const LoadedTree &tree, operations::DeploymentStatus &status)
        : m_tree(tree), m_status(status)
    {
    }

    void run()
    {
        QMap<QString, QList<Wanted>> byRuntime;
        for (const Wanted &wanted : operations::questionsOf(*m_tree.configuration, m_tree.meta).storages) {
            if (const QString state = m_tree.meta.storageState.value(wanted.name).state;
                state.isEmpty() || state == "destroyed"_L1)
                continue;
            byRuntime[wanted.runtime].append(wanted);
            m_rows.insert(wanted.name, {wanted.name, u"unknown"_s, wanted.id, {}, {}, false});
        }
        for (const auto &[runtime, storages] : byRuntime.asKeyValueRange()) {
            if (const Result<void> asked = ask(runtime, storages); !asked) {
                m_status.needsSignIn |= lacksCredentials(asked.error());
                report(asked.error().message);
            }
        }
        addSnapshots();
        addOrphans();
        m_status.storages = m_rows.values();
    }

private:
    void report(const QString &problem) { m_status.problems.append(u"status: "_s + problem); }

    Result<void> ask(const QString &runtimeName, const QList<Wanted> &storages)
    {
        const auto environment = environmentForTarget(m_tree, QProcessEnvironment::systemEnvironment());
        if (!environment)
            return std::unexpected(environment.error());
        const auto &runtime =
            *m_tree.configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtimeName);
        QStringList builders;
        for (const Wanted &wanted : storages)
            builders.append(wanted.owner);
        // In another account, every storage would seem to be missing.
        if (const auto account = verifyAccount(m_tree, runtime, builders, *environment); !account)
            return std::unexpected(account.error());
        const auto found = askStorages(*m_tree.configuration, storages, *environment);
        for (qsizetype i = 0; i < storages.size(); ++i)
            describe(storages[i], found[i], runtime.region);
        return {};
    }

    void describe(const Wanted &wanted, const Result<std::optional<live::Resource>> &found,
                  const QString &region)
    {
        StorageStatus &row = m_rows[wanted.name];
        if (wanted.type == "ebs"_L1)
            m_volumes.append(wanted.name);
        if (!found) {
            report(tr("Cannot read storage '%1': %2").arg(wanted.name, found.error().message));
            return;
        }
        const std::optional<live::Resource> &resource = *found;
        if (!resource) {
            row.state = u"missing"_s;
            report(tr("Storage '%1' was applied but does not exist. If another checkout removed it, pull or "
                      "run `%2`.")
                       .arg(wanted.name, mention(Remedies::sync())));
            return;
        }
        row.state = wanted.archived ? u"archived"_s : resource->state;
        row.id = resource->id;
        if (wanted.type == "s3"_L1)
            row.address = u"s3://"_s + row.id;
        else if (wanted.type == "efs"_L1)
            row.address = u"%1.efs.%2.amazonaws.com%3"_s.arg(
                row.id, region, region.startsWith("cn-"_L1) ? u".cn"_s : QString());
    }

    void addOrphans()
    {
        for (const model::ItemRef &item : lifecycle::deployedItems(m_tree.meta)) {
            const QString builder = lifecycle::recordedRoot(m_tree.meta, item);
            if (item.kind != aws::storagesKind || m_rows.contains(item.name) ||
                m_tree.configuration->builder(config::BuilderClass::Storage, builder))
                continue;
            m_rows.insert(item.name, {item.name,
                                      u"unknown"_s,
                                      aws::resourceId(m_tree.meta, item).section(u'@', 0, 0),
                                      {},
                                      {},
                                      false});
            report(tr("Storage '%1' cannot be checked, because its builder '%2' is no longer declared.")
                       .arg(item.name, builder));
        }
    }

    void addSnapshots()
    {
        if (m_volumes.isEmpty())
            return;
        const Result<QList<StorageSnapshot>> found = listSnapshots(m_tree, {});
        if (!found) {
            report(tr("Cannot list the snapshots: %1").arg(found.error().message));
            return;
        }
        for (const QString &name : std::as_const(m_volumes))
            m_rows[name].snapshotsKnown = true;
        for (const auto &[storage, snapshot, instance, builder] : *found) {
            if (m_volumes.contains(storage))
                m_rows[storage].snapshots.append(
                    {snapshot.id, QDateTime::fromString(snapshot.settings.value(u"started"_s), Qt::ISODate),
                     snapshot.state == "completed"_L1});
        }
    }

    const LoadedTree &m_tree;
    operations::DeploymentStatus &m_status;
    QMap<QString, StorageStatus> m_rows;
    QStringList m_volumes; ///< the EBS storages whose account could be asked
};

// A bucket's name can be an encrypted value.
// The owner of a bucket in another account asks for the ARN.
void addRoles(const LoadedTree &tree, operations::DeploymentStatus &status)
{
    const config::Configuration &configuration = *tree.configuration;
    for (const config::BuilderPtr &builder : configuration.builders.value(config::BuilderClass::Instance)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *builder);
        const auto declared =
            runtime ? aws::bootstrapNeeds(configuration, *runtime).access : QMap<QString, model::Access>();
        for (const auto &[profile, access] : declared.asKeyValueRange()) {
            const auto found = clientOfBuilder(tree, *builder).and_then([&](const cloud::AwsClient &client) {
                return client.query(
                    {u"iam"_s, u"GetInstanceProfile"_s, {{u"InstanceProfileName"_s, profile}}});
            });
            const QString text = found ? (*found)["GetInstanceProfileResult"_L1]["InstanceProfile"_L1]
                                                 ["Roles"_L1]["member"_L1]["Arn"_L1]
                                                     .text
                                       : found.error().message;
            const QString shown = configuration.opened ? configuration.opened->conceal(text) : text;
            if (found)
                status.roles.insert(shown, access.read + access.write);
            else
                status.warnings.append(shown);
        }
    }
}

void concealSecrets(operations::DeploymentStatus &status, const secrets::Opened &opened)
{
    for (StorageStatus &storage : status.storages) {
        storage.id = opened.conceal(storage.id);
        storage.address = opened.conceal(storage.address);
    }
    for (QString &sentence : status.problems)
        sentence = opened.conceal(sentence);
}

} // namespace

operations::DeploymentStatus queryDeployment(const DeployedProject &project, StatusDetail detail)
{
    operations::DeploymentStatus status;
    status.read = QDateTime::currentDateTimeUtc();
    if (const auto failed = project.failure()) {
        status.problems = QStringList{tr("The project does not load, so nothing was read.")} + failed->err;
        return status;
    }
    const LoadedTree &tree = project.tree();
    const operations::StatusReport instances = instanceStatus(project, {}, detail);
    status.needsSignIn = instances.needsSignIn;
    status.instances = instances.instances;
    status.problems = instances.problems;
    status.changes = instances.changes;
    status.unrecorded = instances.unrecorded;
    status.warnings = instances.warnings;
    status.appliedElsewhere = instances.appliedElsewhere;
    status.resized = instances.resized;
    status.isShutDown = instances.isShutDown;
    StorageQuery(tree, status).run();
    if (project.errors.isEmpty()) {
        checkScheduledWork(tree, status);
        if (!detail.isQuick)
            addRoles(tree, status);
    } else {
        status.warnings.prepend(project.warnings().first());
    }
    status.problems += project.problems;
    status.age = project.age;
    status.problems.removeDuplicates();
    if (tree.configuration->opened)
        concealSecrets(status, *tree.configuration->opened);
    return status;
}

} // namespace csis::runs
