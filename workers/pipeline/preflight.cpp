// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/preflight.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/instanceroot.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/gate/receipts.h"
#include "core/lifecycle/instanceupdates.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"
#include "core/model/sshranges.h"
#include "core/pending/changetext.h"
#include "workers/cloud/accountcomparison.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/launchsources.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/instances/instanceupdater.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isReplaced(const RunContext &context, const model::Instance &instance)
{
    const meta::MetaState &meta = context.tree.meta;
    return meta.pins.pendingReplacements.contains(instance.name) ||
           (instance.imagePolicy == "follow"_L1 && lifecycle::InstanceUpdates(*context.emitted, meta)
                                                       .viewOf(instance)
                                                       .value_or(aws::InstanceView())
                                                       .replaced);
}

bool gainsBucket(const RunContext &context, const model::Instance &instance)
{
    const meta::LaunchParameters launch = context.tree.meta.launchParams.value(instance.name);
    return std::ranges::any_of(instance.storages, [&](const model::StorageMapping &mapping) {
        const model::Storage *storage = context.emitted->storage(mapping.storage);
        return storage &&
               context.emitted->builderAs<model::S3Builder>(config::BuilderClass::Storage, storage->type) &&
               !std::ranges::contains(launch.mounts, storage->name, &meta::LaunchMount::storage);
    });
}

bool changesLaunches(const RunContext &context, const lifecycle::Root &root)
{
    const meta::MetaState &meta = context.tree.meta;
    const meta::Resources resources(meta);
    const auto isChanged = [&](const model::Instance &instance) {
        const yaml::Record &record = resources.record()[instance.kind][instance.name];
        return instance.type == root.name &&
               (!meta.launchParams.value(instance.name).launched || isReplaced(context, instance) ||
                gainsBucket(context, instance) ||
                record[u"settings"_s][u"machine_type"_s].text() !=
                    aws::machineTypeOf(*context.emitted, instance) ||
                record[u"tags"_s].has(aws::internetTag) != instance.internet ||
                (!instance.sshFrom.isEmpty() && !record[u"settings"_s].has(aws::sshAddressKey)));
    };
    return !meta::appliedRoots(meta).contains(root.name) ||
           std::ranges::any_of(context.emitted->instances, isChanged);
}

// Empty if the instance can stay stopped.
QString reasonToStart(const RunContext &context, const lifecycle::Root &root, const model::Instance &instance)
{
    const meta::MetaState &meta = context.tree.meta;
    if (root.sanctions.contains(aws::moduleAddress(instance.ref()) + u".aws_instance.this"_s))
        return {};
    for (const model::StorageMapping &mapping : instance.storages) {
        const model::Storage *storage = context.emitted->storage(mapping.storage);
        if (storage && aws::couldMistakeAtBoot(*context.emitted, *storage, meta, instance.name))
            return mistakenVolumeMessage(instance.name, storage->name);
    }
    for (const lifecycle::Step &step : root.deferred) {
        if (step.item != instance.name ||
            !lifecycle::instancesMounting(meta, step.storage).contains(step.item))
            continue;
        // `unmount storage --confirm` leaves one, which the step then checks.
        const QString receipt = gate::receiptPath(step.item + u':' + step.storage).value_or(QString());
        if (!aws::updatesMountsAtBoot(*context.emitted, meta, step.item) &&
            !QFile::exists(context.path(root.folder + u'/' + receipt)))
            return tr("Instance '%1' is stopped, and would still try to mount '%2' when it boots. Run "
                      "`%3`, and apply again.")
                .arg(step.item, step.storage, mention(Remedies::start(step.item)));
    }
    return {};
}

} // namespace

live::Readiness readinessOf(const RunContext &context, const model::AwsRuntime &runtime,
                            const QList<lifecycle::Root> &roots)
{
    const bool hasChanges = std::ranges::any_of(roots, std::bind_front(changesLaunches, std::cref(context)));
    aws::BootstrapInputs needs = aws::bootstrapNeeds(*context.emitted, runtime);
    // Without an answer from STS, which was reported, the other requests would only fail too.
    if ((!hasChanges && needs.lacksAccountId) || context.request.skipsReadiness ||
        context.request.isSpeculative() || context.accounts.value(runtime.name).isEmpty())
        return needs.lacksAccountId ? live::Readiness{{cloud::missingAccountId()}, {}} : live::Readiness();
    needs.account = context.accounts.value(runtime.name);
    for (aws::InstanceNeeds &instance : needs.instances)
        instance.isReplaced = isReplaced(context, *context.emitted->instance(instance.names.first()));
    return process::aside([&]() -> live::Readiness {
        const auto client = context.clientOf(runtime);
        if (!client)
            return {{}, {client.error().message}};
        const meta::PreparedAccount recorded =
            aws::recordedAccount(*context.emitted, context.tree.meta, runtime.name);
        const cloud::AccountComparison comparison{*client, runtime, needs,
                                                  recorded.isEmpty() || recorded.revision == 0};
        if (!hasChanges) {
            live::Readiness found = comparison.all();
            for (live::Shortfall &shortfall : found.shortfalls)
                shortfall.isWarning =
                    shortfall.kind != live::Shortfall::Kind::RoleSettings; // or the apply would record them
            return found;
        }
        const Result<QString> subnet = cloud::defaultSubnetId(*client, runtime);
        needs.subnet = subnet.value_or(QString());
        live::Readiness readiness = cloud::checkReadiness(*client, needs);
        const live::Readiness unfinished = comparison.unfinishedParts();
        readiness.shortfalls += unfinished.shortfalls;
        readiness.unchecked += unfinished.unchecked;
        readiness.areOnlyLimitsUnchecked &= unfinished.unchecked.isEmpty();
        if (!subnet)
            readiness.unchecked.append(subnet.error().message);
        return readiness;
    });
}

StageResult checkStoppedInstances(RunContext &context)
{
    StageResult result = StageResult::Done;
    const QList<lifecycle::Root> &roots = context.emission.roots;
    for (const model::Instance &instance : context.emitted->instances) {
        const auto root = std::ranges::find(roots, instance.type, &lifecycle::Root::name);
        if (root == roots.end() || !context.isStopped.value(instance.name))
            continue;
        QString reason = reasonToStart(context, *root, instance);
        Advice advice{tr("Instance %1 is stopped, and must run for this change of its storages. Start "
                         "it, and review again.")
                          .arg(instance.name),
                      {Remedies::start(instance.name)}};
        if (aws::mustSecureSsh(context.tree.meta, instance) && !isReplaced(context, instance)) {
            advice = aws::startToSecureSsh(instance.name);
            reason = offering(advice);
        }
        if (reason.isEmpty())
            continue;
        if (context.request.applies())
            result = context.block({u"stopped"_s, reason, advice});
        else
            context.warn(Notice::WouldBlock, reason, {.item = instance.ref(), .advice = advice});
    }
    return result;
}

void noteInstancesLeftStopped(RunContext &context)
{
    if (!context.stepFailed)
        return;
    const QHash<QString, bool> before = context.isStopped;
    const std::stop_source interrupted =
        std::exchange(context.stopSource, {}); // Ctrl+C can leave one stopped, too
    typesOfStoppedInstances(context);
    context.stopSource = interrupted;
    for (const events::PendingItem &item : context.forecast.items + context.forecast.drift) {
        if (item.kind != aws::instancesKind || before.value(item.name, true) ||
            !context.isStopped.value(item.name) || pending::consequenceOf(item) < Consequence::Restart)
            continue;
        const Remedy start = Remedies::start(item.name);
        const events::Note note = events::makeNote(
            Notice::LeftStopped,
            offering({tr("The failed change has left instance %1 stopped.").arg(item.name), {start}}),
            {.item = item.ref(), .advice = {{}, {start}}});
        if (!std::ranges::contains(context.notes, note.message, &events::Note::message))
            context.sendNote(note);
    }
}

QMap<QString, QString> typesOfStoppedInstances(RunContext &context)
{
    QMap<QString, QString> types;
    if (!context.request.plans() || context.request.isShutdown ||
        !context.request.lifecycles.contains(lifecycle::Lifecycle::InstanceImage))
        return types;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(*context.emitted)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(*context.emitted, *owner.builder);
        QHash<QString, const model::Instance *> byId;
        for (const model::Instance *instance : owner.instances)
            byId.insert(meta::instanceId(context.tree.meta, instance->name), instance);
        byId.remove(QString());
        if (!runtime || byId.isEmpty() || context.accounts.value(runtime->name).isEmpty())
            continue;
        const auto stopped = process::aside([&] {
            return context.clientOf(*runtime).and_then([](const cloud::AwsClient &client) {
                return cloud::describeInstances(
                    client, cloud::ec2Filters({{u"instance-state-name"_s, u"stopped"_s}}));
            });
        });
        if (!stopped)
            continue;
        for (const model::Instance *instance : std::as_const(byId))
            context.isStopped.insert(instance->name, false);
        for (const live::Element &found : *stopped) {
            const model::Instance *instance = byId.value(found["instanceId"_L1].text);
            if (!instance)
                continue;
            context.isStopped.insert(instance->name, true);
            if (const QString &type = found["instanceType"_L1].text;
                type != aws::machineTypeOf(*context.emitted, *instance))
                types.insert(instance->name, type);
        }
    }
    return types;
}

StageResult checkStateBucket(RunContext &context)
{
    QStringList missing;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(*context.emitted)) {
        aws::BootstrapInputs needs = aws::bootstrapNeeds(*context.emitted, *runtime);
        const qsizetype count = needs.stateBuckets.size();
        if (context.request.target != Target::Cloud || count == 0)
            return StageResult::Done;
        const Result<void> asked = process::aside([&] {
            return context.clientOf(*runtime).and_then(
                [&](const cloud::AwsClient &client) { return cloud::dropExistingBuckets(client, needs); });
        });
        if (!asked || needs.lacksAccountId || needs.stateBuckets.size() < count)
            return StageResult::Done;
        missing += needs.stateBuckets;
    }
    if (missing.isEmpty())
        return StageResult::Done;
    missing.removeDuplicates();
    const QString buckets = context.conceal(missing.join(u", "_s));
    if (!lifecycle::deployedItems(context.tree.meta).isEmpty())
        return context.report(
            tr("The state bucket %1 does not exist, but meta-state has deployed items. Without their state, "
               "nothing can be deleted. Check the bucket's name and the account, or restore the bucket.")
                .arg(buckets));
    context.lacksStateBucket = true;
    context.console.say(
        tr("The state bucket %1 does not exist, so there are no instances or storages to delete.")
            .arg(buckets));
    return StageResult::Done;
}

live::AccountLook lookForLaunchSources(const RunContext &context)
{
    live::AccountLook look{.hasOnlySources = true};
    if (!context.request.plans() || !context.tree.loads || context.request.skipsReadiness)
        return look;
    QList<lifecycle::LaunchSource> sources = lifecycle::launchSources(*context.emitted, context.tree.meta);
    sources.removeIf([&](const lifecycle::LaunchSource &one) { return !context.covers(one.item); });
    for (const model::AwsRuntime *runtime : config::awsRuntimes(*context.emitted)) {
        if (context.accounts.value(runtime->name).isEmpty() ||
            !std::ranges::contains(sources, runtime->name, &lifecycle::LaunchSource::runtime))
            continue;
        look.unusableSources.insert(runtime->name, process::aside([&] {
                                        return context.clientOf(*runtime).and_then(
                                            [&](const cloud::AwsClient &client) {
                                                return cloud::unusableSources(client, sources, runtime->name);
                                            });
                                    }));
    }
    return look;
}

} // namespace csis::runs
