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

Advice wayToRevoke(const RunContext &run, const lifecycle::Root &root, const pending::Pending &item)
{
    const config::Configuration &project = *run.emitted;
    const Remedy replace = Remedies::replace(item.name);
    if (!root.mayApply)
        return {tr("Allow its builder in `config.apply_instances`, and apply again.")};
    if (item.inside.isLive && run.isStopped.value(item.name))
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
StageResult requireRevocationsInImages(RunContext &run)
{
    const config::Configuration &project = *run.emitted;
    QMap<QString, QStringList> revoked;
    for (const model::Group &group : project.groups) {
        if (const QStringList names =
                lifecycle::InheritedRoster::of(run.tree.meta, group.name).revokedIn(project, group);
            !names.isEmpty())
            revoked.insert(group.name, names);
    }
    StageResult result = StageResult::Done;
    if (revoked.isEmpty())
        return result;
    for (const Diagnostic &problem : validateTree(run.tree, true, run.target.environment).found) {
        const QString name = problem.arguments.value(u"instance"_s);
        const QStringList names = revoked.value(run.tree.meta.launchParams.value(name).group);
        if (problem.id != "instance.unmanaged-accounts"_L1 || names.isEmpty())
            continue;
        const QString sentence = notRevoked(name, names) + u' ' +
                                 tr("Its accounts come from its AMI. Name the AMI under `stock_image` and "
                                    "replace the instance. If "
                                    "you revoke access there in another way, suppress the warning %1.")
                                     .arg(problem.id);
        result = run.report(Error{u"access.not-revoked"_s, run.conceal(sentence)});
    }
    return result;
}

} // namespace

StageResult requireRevocations(RunContext &run)
{
    const lifecycle::RunOptions options = run.options();
    const LaunchScripts scripts = readLaunchScripts(*run.emitted, run.tree.meta, run.target.environment);
    StageResult result = requireRevocationsInImages(run);
    for (const pending::Pending &item :
         pending::pendingChanges(*run.emitted, run.tree.meta, {&options, run.isStopped, scripts.byId})
             .items) {
        const auto root = std::ranges::find(run.emission.roots, item.root, &lifecycle::Root::name);
        if (item.inside.revoked.isEmpty() || root == run.emission.roots.end() ||
            (root->mayApply && item.updatesAtBoot && run.isStopped.value(item.name)))
            continue;
        Advice advice = wayToRevoke(run, *root, item);
        advice.sentence = run.conceal(notRevoked(item.name, item.inside.revoked)) + u' ' + advice.sentence;
        result = run.report(Error{u"access.not-revoked"_s, offering(advice), {}, advice});
    }
    return result;
}

StageResult requireApplyKeys(RunContext &run)
{
    const model::ConfigMap &keys = run.emitted->settings.config;
    QStringList missing;
    for (const lifecycle::Root &root : std::as_const(run.emission.roots)) {
        if (root.mayApply ||
            !std::ranges::contains(run.forecast.items, root.name, &events::PendingItem::root))
            continue;
        const bool isStorage = lifecycle::itemKindOf(root) == aws::storagesKind;
        if (!(isStorage ? keys.applyStorage : keys.applyInstances).isSet)
            missing.append(isStorage ? u"`apply_storage: true`"_s : u"`apply_instances: true`"_s);
    }
    missing.removeDuplicates();
    return missing.isEmpty() ? StageResult::Done
                             : run.report(tr("The project does not allow these changes to be applied. Under "
                                             "`config`, write %1.")
                                              .arg(pending::ChangeText::list(missing)));
}

} // namespace csis::runs
