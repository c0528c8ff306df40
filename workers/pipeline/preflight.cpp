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
#include "workers/cloud/accountview.h"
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

bool isReplaced(const Checkout &checkout, const model::Instance &instance)
{
    const meta::MetaState &meta = checkout.meta();
    return meta.pins.pendingReplacements.contains(instance.name) ||
           (instance.imagePolicy == "follow"_L1 && lifecycle::InstanceUpdates(checkout.emitted(), meta)
                                                       .viewOf(instance)
                                                       .value_or(aws::InstanceView())
                                                       .replaced);
}

bool gainsBucket(const Checkout &checkout, const model::Instance &instance)
{
    const meta::LaunchParameters launch = checkout.meta().launchParams.value(instance.name);
    return std::ranges::any_of(instance.storages, [&](const model::StorageMapping &mapping) {
        const model::Storage *storage = checkout.emitted().storage(mapping.storage);
        return storage &&
               checkout.emitted().builderAs<model::S3Builder>(config::BuilderClass::Storage, storage->type) &&
               !std::ranges::contains(launch.mounts, storage->name, &meta::LaunchMount::storage);
    });
}

bool changesLaunches(const Checkout &checkout, const lifecycle::Root &root)
{
    const meta::MetaState &meta = checkout.meta();
    const meta::Resources resources(meta);
    const auto isChanged = [&](const model::Instance &instance) {
        const yaml::Record &record = resources.record()[instance.kind][instance.name];
        return instance.type == root.name &&
               (!meta.launchParams.value(instance.name).launched || isReplaced(checkout, instance) ||
                gainsBucket(checkout, instance) ||
                record[u"settings"_s][u"machine_type"_s].text() !=
                    aws::machineTypeOf(checkout.emitted(), instance) ||
                record[u"tags"_s].has(aws::internetTag) != instance.internet ||
                (!instance.sshFrom.isEmpty() && !record[u"settings"_s].has(aws::sshAddressKey)));
    };
    return !meta::appliedRoots(meta).contains(root.name) ||
           std::ranges::any_of(checkout.emitted().instances, isChanged);
}

// Empty if the instance can stay stopped.
QString reasonToStart(const Checkout &checkout, const lifecycle::Root &root, const model::Instance &instance)
{
    const meta::MetaState &meta = checkout.meta();
    if (root.sanctions.contains(aws::moduleAddress(instance.ref()) + u".aws_instance.this"_s))
        return {};
    for (const model::StorageMapping &mapping : instance.storages) {
        const model::Storage *storage = checkout.emitted().storage(mapping.storage);
        if (storage && aws::couldMistakeAtBoot(checkout.emitted(), *storage, meta, instance.name))
            return mistakenVolumeMessage(instance.name, storage->name);
    }
    for (const lifecycle::Step &step : root.deferred) {
        if (step.item != instance.name ||
            !lifecycle::instancesMounting(meta, step.storage).contains(step.item))
            continue;
        // `unmount storage --confirm` leaves one, which the step then checks.
        const QString receipt = gate::receiptPath(step.item + u':' + step.storage).value_or(QString());
        if (!aws::updatesMountsAtBoot(checkout.emitted(), meta, step.item) &&
            !QFile::exists(checkout.path(root.folder + u'/' + receipt)))
            return tr("Instance '%1' is stopped, and would still try to mount '%2' when it boots. Run "
                      "`%3`, and apply again.")
                .arg(step.item, step.storage, mention(Remedies::start(step.item)));
    }
    return {};
}

} // namespace

live::Readiness readinessOf(const Checkout &checkout, const model::AwsRuntime &runtime,
                            const QString &account, const QList<lifecycle::Root> &roots)
{
    const bool hasChanges = std::ranges::any_of(roots, std::bind_front(changesLaunches, std::cref(checkout)));
    aws::BootstrapInputs needs = aws::bootstrapNeeds(checkout.emitted(), runtime);
    // Without an answer from STS, which was reported, the other requests would only fail too.
    if ((!hasChanges && needs.lacksAccountId) || checkout.request.skipsReadiness ||
        checkout.request.isSpeculative() || account.isEmpty())
        return needs.lacksAccountId ? live::Readiness{{cloud::missingAccountId()}, {}} : live::Readiness();
    needs.account = account;
    for (aws::InstanceNeeds &instance : needs.instances)
        instance.isReplaced = isReplaced(checkout, *checkout.emitted().instance(instance.names.first()));
    return process::aside([&]() -> live::Readiness {
        const auto client = checkout.clientOf(runtime);
        if (!client)
            return {{}, {client.error().message}};
        const meta::PreparedAccount recorded =
            aws::recordedAccount(checkout.emitted(), checkout.meta(), runtime.name);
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
        readiness.causes += unfinished.causes;
        readiness.areOnlyLimitsUnchecked &= unfinished.unchecked.isEmpty();
        if (!subnet)
            readiness.addUnchecked(tr("the subnet"), subnet.error().message);
        return readiness;
    });
}

StageResult checkStoppedInstances(const Checkout &checkout, const QList<lifecycle::Root> &roots,
                                  const PowerStates &power)
{
    StageResult result = StageResult::Done;
    for (const model::Instance &instance : checkout.emitted().instances) {
        const auto root = std::ranges::find(roots, instance.type, &lifecycle::Root::name);
        if (root == roots.end() || !power.isStopped.value(instance.name))
            continue;
        QString reason = reasonToStart(checkout, *root, instance);
        Advice advice{tr("Instance %1 is stopped, and must run for this change of its storages. Start "
                         "it, and review again.")
                          .arg(instance.name),
                      {Remedies::start(instance.name)}};
        if (aws::mustSecureSsh(checkout.meta(), instance) && !isReplaced(checkout, instance)) {
            advice = aws::startToSecureSsh(instance.name);
            reason = offering(advice);
        }
        if (reason.isEmpty())
            continue;
        if (checkout.request.applies())
            result = checkout.session.block({u"stopped"_s, reason, advice});
        else
            checkout.session.warn(Notice::WouldBlock, reason, {.item = instance.ref(), .advice = advice});
    }
    return result;
}

void noteInstancesLeftStopped(const Checkout &checkout, const Observation &seen,
                              const events::Forecast &forecast)
{
    if (!checkout.session.stepFailed)
        return;
    const std::stop_source interrupted =
        std::exchange(checkout.session.stopSource, {}); // Ctrl+C can leave one stopped, too
    const PowerStates power = askPowerStates(checkout, seen.accounts);
    checkout.session.stopSource = interrupted;
    for (const events::PendingItem &item : forecast.items + forecast.drift) {
        if (item.kind != aws::instancesKind || seen.power.isStopped.value(item.name, true) ||
            !power.isStopped.value(item.name) || pending::consequenceOf(item) < Consequence::Restart)
            continue;
        const Remedy start = Remedies::start(item.name);
        const events::Note note = events::makeNote(
            Notice::LeftStopped,
            offering({tr("The failed change has left instance %1 stopped.").arg(item.name), {start}}),
            {.item = item.ref(), .advice = {{}, {start}}});
        if (!std::ranges::contains(checkout.session.notes, note.message, &events::Note::message))
            checkout.session.sendNote(note);
    }
}

PowerStates askPowerStates(const Checkout &checkout, const AccountIds &accounts)
{
    PowerStates power;
    if (!checkout.request.launches())
        return power;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(checkout.emitted())) {
        const model::AwsRuntime *runtime = aws::runtimeOf(checkout.emitted(), *owner.builder);
        QHash<QString, const model::Instance *> byId;
        for (const model::Instance *instance : owner.instances)
            byId.insert(meta::instanceId(checkout.meta(), instance->name), instance);
        byId.remove(QString());
        if (!runtime || byId.isEmpty() || accounts.value(runtime->name).isEmpty())
            continue;
        const auto listed = process::aside([&] {
            return checkout.clientOf(*runtime).and_then(
                [](const cloud::AwsClient &client) { return cloud::AccountView(client).machines(); });
        });
        if (!listed)
            continue;
        for (const model::Instance *instance : std::as_const(byId))
            power.isStopped.insert(instance->name, false);
        for (const live::Machine &found : *listed) {
            const model::Instance *instance = byId.value(found.id);
            if (!instance || found.state != "stopped"_L1)
                continue;
            power.isStopped.insert(instance->name, true);
            if (const QString type = found.settings.value(u"machine_type"_s);
                type != aws::machineTypeOf(checkout.emitted(), *instance))
                power.stoppedTypes.insert(instance->name, type);
        }
    }
    return power;
}

StageResult checkStateBucket(const Checkout &checkout, bool &isMissing)
{
    QStringList missing;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(checkout.emitted())) {
        aws::BootstrapInputs needs = aws::bootstrapNeeds(checkout.emitted(), *runtime);
        const qsizetype count = needs.stateBuckets.size();
        if (checkout.request.target != Target::Cloud || count == 0)
            return StageResult::Done;
        const Result<void> asked = process::aside([&] {
            return checkout.clientOf(*runtime).and_then(
                [&](const cloud::AwsClient &client) { return cloud::dropExistingBuckets(client, needs); });
        });
        if (!asked || needs.lacksAccountId || needs.stateBuckets.size() < count)
            return StageResult::Done;
        missing += needs.stateBuckets;
    }
    if (missing.isEmpty())
        return StageResult::Done;
    missing.removeDuplicates();
    const QString buckets = checkout.session.conceal(missing.join(u", "_s));
    if (!lifecycle::deployedItems(checkout.meta()).isEmpty())
        return checkout.session.report(
            tr("The state bucket %1 does not exist, but meta-state has deployed items. Without their state, "
               "nothing can be deleted. Check the bucket's name and the account, or restore the bucket.")
                .arg(buckets));
    isMissing = true;
    checkout.session.console.say(
        tr("The state bucket %1 does not exist, so there are no instances or storages to delete.")
            .arg(buckets));
    return StageResult::Done;
}

live::AccountLook lookForLaunchSources(const Checkout &checkout, const AccountIds &accounts)
{
    live::AccountLook look{.hasOnlySources = true};
    if (!checkout.request.plans() || !checkout.tree().loads || checkout.request.skipsReadiness)
        return look;
    QList<lifecycle::LaunchSource> sources = lifecycle::launchSources(checkout.emitted(), checkout.meta());
    sources.removeIf([&](const lifecycle::LaunchSource &one) { return !checkout.request.covers(one.item); });
    for (const model::AwsRuntime *runtime : config::awsRuntimes(checkout.emitted())) {
        if (accounts.value(runtime->name).isEmpty() ||
            !std::ranges::contains(sources, runtime->name, &lifecycle::LaunchSource::runtime))
            continue;
        look.unusableSources.insert(runtime->name, process::aside([&] {
                                        return checkout.clientOf(*runtime).and_then(
                                            [&](const cloud::AwsClient &client) {
                                                return cloud::unusableSources(client, sources, runtime->name);
                                            });
                                    }));
    }
    return look;
}

} // namespace csis::runs
