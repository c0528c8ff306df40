// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/outcomecheck.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/base/remedies.h"
#include "core/lifecycle/inheritedroster.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/pending/changetext.h"
#include "workers/instances/instanceupdater.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString notRevoked(const QString &instance, const QStringList &people)
{
    return tr("Access to instance %1 is not revoked for %2.")
        .arg(instance, pending::ChangeText::list(people));
}

Advice wayToRevoke(const Checkout &checkout, const PowerStates &power, const lifecycle::Root &root,
                   const pending::Pending &item)
{
    const config::Configuration &project = checkout.emitted();
    const Remedy replace = Remedies::replace(item.name);
    if (!root.mayApply)
        return {tr("Allow its builder in `config.apply_instances`, and apply again.")};
    if (item.inside.isLive && power.isStopped.value(item.name))
        return {tr("It is stopped, and does not fetch its accounts at boot. Start it, and apply again."),
                {Remedies::start(item.name)}};
    if (item.inside.isLive)
        return {tr("It has not confirmed the change. Apply again, or replace it."), {replace}};
    if (project.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime)
            ->sessionMechanism.isEmpty())
        return {tr("Set `session_mechanism: ssm` on its runtime and apply again, or replace it."), {replace}};
    if (!project.modules.publishesAccounts && !project.settings.configNode.entry(u"live_updates"))
        return {tr("That takes live updates. Upgrade the modules, and apply again."),
                {Remedies::upgradeModules()}};
    return {tr("Set `config.live_updates: true` and apply again, or replace it."), {replace}};
}

// No apply reaches the accounts of an AMI. Silencing that warning says that they are managed in another way.
StageResult requireRevocationsInImages(const Checkout &checkout)
{
    const config::Configuration &project = checkout.emitted();
    QMap<QString, QStringList> revoked;
    for (const model::Group &group : project.groups) {
        if (const QStringList names =
                lifecycle::InheritedRoster::of(checkout.meta(), group.name).revokedIn(project, group);
            !names.isEmpty())
            revoked.insert(group.name, names);
    }
    StageResult result = StageResult::Done;
    if (revoked.isEmpty())
        return result;
    for (const Diagnostic &problem : validateTree(checkout.tree(), true, checkout.environment()).found) {
        const QString name = problem.arguments.value(u"instance"_s);
        const QStringList names = revoked.value(checkout.meta().launchParams.value(name).group);
        if (problem.id != "instance.unmanaged-accounts"_L1 || names.isEmpty())
            continue;
        const QString sentence = notRevoked(name, names) + u' ' +
                                 tr("Its accounts come from its AMI. Name the AMI under `stock_image` and "
                                    "replace the instance. If "
                                    "you revoke access there in another way, suppress the warning %1.")
                                     .arg(problem.id);
        result = checkout.session.report(Error{u"access.not-revoked"_s, checkout.session.conceal(sentence)});
    }
    return result;
}

} // namespace

StageResult requireRevocations(const Checkout &checkout, const Decided &decided)
{
    const LaunchScripts scripts =
        readLaunchScripts(checkout.emitted(), checkout.meta(), checkout.environment());
    StageResult result = requireRevocationsInImages(checkout);
    for (const pending::Pending &item :
         pending::pendingChanges(checkout.emitted(), checkout.meta(),
                                 {&decided.options, decided.observed.power.isStopped, scripts.byId})
             .items) {
        const auto root = std::ranges::find(decided.emission.roots, item.root, &lifecycle::Root::name);
        if (item.inside.revoked.isEmpty() || root == decided.emission.roots.end() ||
            (root->mayApply && item.updatesAtBoot && decided.observed.power.isStopped.value(item.name)))
            continue;
        Advice advice = wayToRevoke(checkout, decided.observed.power, *root, item);
        advice.sentence =
            checkout.session.conceal(notRevoked(item.name, item.inside.revoked)) + u' ' + advice.sentence;
        result = checkout.session.report(Error{u"access.not-revoked"_s, offering(advice), {}, advice});
    }
    return result;
}

StageResult requireApplyKeys(const Checkout &checkout, const Decided &decided)
{
    const model::ConfigMap &keys = checkout.emitted().settings.config;
    QStringList missing;
    for (const lifecycle::Root &root : decided.emission.roots) {
        if (root.mayApply ||
            !std::ranges::contains(decided.forecast.changes.items, root.name, &events::PendingItem::root))
            continue;
        const bool isStorage = lifecycle::itemKindOf(root) == aws::storagesKind;
        if (!(isStorage ? keys.applyStorage : keys.applyInstances).isSet)
            missing.append(isStorage ? u"`apply_storage: true`"_s : u"`apply_instances: true`"_s);
    }
    missing.removeDuplicates();
    return missing.isEmpty()
               ? StageResult::Done
               : checkout.session.report(tr("The project does not allow these changes to be applied. Under "
                                            "`config`, write %1.")
                                             .arg(pending::ChangeText::list(missing)));
}

} // namespace csis::runs
