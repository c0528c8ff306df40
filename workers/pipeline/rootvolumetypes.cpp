// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/rootvolumetypes.h"

#include "core/aws/addresses.h"
#include "workers/instances/awsview.h"
#include "workers/process/aside.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString rootVolumeTypeOf(AwsView &view, const model::ItemRef &item)
{
    const Result<cloud::AccountView *> account = view.account(view.rootOf(item));
    if (!account)
        return {};
    const QList<live::Machine> machines = (*account)->machines().value_or(QList<live::Machine>());
    const auto machine =
        std::ranges::find(machines, meta::instanceId(view.tree().meta, item.name), &live::Machine::id);
    if (machine == machines.end())
        return {};
    return deployed::textAt((*account)
                                ->listed(*deployed::ResourceKind::of(u"aws_ebs_volume"), machine->rootVolume)
                                .value_or(std::nullopt)
                                .value_or(QJsonObject()),
                            u"volumeType");
}

} // namespace

cost::Reported rootVolumeTypes(const LoadedTree &tree, const pending::PendingChanges &pending)
{
    QList<model::ItemRef> resized;
    for (const pending::Pending &item : pending.items) {
        if (item.kind == aws::instancesKind && item.action != pending::Pending::Action::Create &&
            item.setting(u"root_volume_size"))
            resized.append(item.ref());
    }
    if (resized.isEmpty())
        return {};
    return process::aside([&] {
        AwsView view(tree);
        cost::Reported reported;
        for (const model::ItemRef &item : std::as_const(resized))
            reported.settings[item].insert(u"root_volume_type"_s, rootVolumeTypeOf(view, item));
        return reported;
    });
}

} // namespace csis::runs
