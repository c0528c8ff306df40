// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/firstreports.h"

#include "core/aws/addresses.h"
#include "workers/instances/accessgranter.h"
#include "workers/instances/instanceupdater.h"
#include "workers/process/aside.h"
#include "workers/runs/recordchanges.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<void> awaitReports(Checkout &checkout, const lifecycle::Root &root, const meta::MetaState &before,
                          const gate::DetailedPlan &plan, const QList<events::SideEffect> &unsent,
                          const QString &step)
{
    QSet<QString> created;
    for (const gate::ResourceChange &change : plan.resources) {
        if (change.type == "aws_instance"_L1 && (change.creates() || change.isImported) &&
            checkout.request.waitsForReports)
            created.insert(change.module);
    }
    QMap<QString, QString> launched;
    for (const events::SideEffect &effect : unsent) {
        if (effect.kind == events::EffectKind::UpdateInstances)
            launched.insert(effect.item.name, effect.id);
    }
    lifecycle::InstanceUpdates updates(checkout.emitted(), checkout.meta());
    for (const model::Instance &instance : checkout.emitted().instances) {
        const QString id = meta::instanceId(checkout.meta(), instance.name);
        // After a failed launch, meta-state still has the instance that was to be replaced.
        if (created.contains(aws::moduleAddress(instance.ref())) && !id.isEmpty() &&
            id != meta::instanceId(before, instance.name) &&
            updates.viewOf(instance).value_or(aws::InstanceView()).isLive)
            launched.insert(instance.name, id);
    }
    if (launched.isEmpty())
        return {};
    const Result<MachineAccess> access =
        accessTo(u"apply"_s, checkout.emitted(), launched.firstKey(), checkout.environment());
    if (!access)
        return std::unexpected(access.error());
    QObject receiver;
    LoadedTree tree = checkout.tree();
    InstanceUpdater updater(tree, root.name, checkout.environment(), [&](const QString &line) {
        QMetaObject::invokeMethod(&receiver, [&checkout, &step, line] {
            const QString text = checkout.session.conceal(line);
            checkout.session.console.say(text);
            checkout.session.events.send(events::Output{step, u"stdout"_s, text + u'\n'});
        });
    });
    const Result<void> confirmed = process::aside([&] {
        return updater.perform(access->client.stoppedBy(checkout.session.stopSource.get_token()), launched);
    });
    return checkout.reloadRecords().and_then([&] { return confirmed; });
}

Result<void> grantAfterFailure(const Checkout &checkout, const lifecycle::Root &root,
                               const QList<events::SideEffect> &effects)
{
    if (!std::ranges::contains(effects, events::EffectKind::GrantAccess, &events::SideEffect::kind))
        return {};
    AccessGranter granter(checkout.tree(), root.name, checkout.environment(), [](const QString &) {});
    return process::aside([&] { return granter.perform({}); });
}

} // namespace csis::runs
