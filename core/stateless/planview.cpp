// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/planview.h"

#include "core/stateless/lister.h"
#include "core/stateless/say.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

InstanceKey keyOf(const QJsonValue &index)
{
    if (index.isDouble())
        return index.toInteger();
    return index.isString() ? InstanceKey(index.toString()) : InstanceKey();
}

void readBlocks(const QJsonObject &module, const QString &path, QHash<QString, DeclaredBlock> &blocks)
{
    for (const QJsonValue &one : module["resources"_L1].toArray()) {
        if (one["mode"_L1].toString() != "managed"_L1)
            continue;
        // "aws", "aws.disks"; of a module with a configuration of its own "module.x:aws", which is refused elsewhere.
        const QString key = one["provider_config_key"_L1].toString();
        blocks.insert(path + one["type"_L1].toString() + u'.' + one["name"_L1].toString(),
                      {key.section(u':', -1).section(u'.', 1), int(one["schema_version"_L1].toInteger())});
    }
    const QJsonObject calls = module["module_calls"_L1].toObject();
    for (auto call = calls.begin(); call != calls.end(); ++call)
        readBlocks(call.value()["module"_L1].toObject(), path + u"module."_s + call.key() + u'.', blocks);
}

} // namespace

Tags tagsIn(const QJsonObject &attributes)
{
    Tags tags;
    // What the resource itself says goes before the provider's defaults.
    for (const QString &name : {u"tags_all"_s, u"tags"_s, u"tag"_s})
        tags.insert(tagsAt(attributes, name));
    return tags;
}

QJsonArray ownTagBlocks(const QJsonObject &attributes)
{
    QJsonArray blocks;
    for (const QJsonValue &block : attributes["tag"_L1].toArray()) {
        if (!isMarkerTag(block["key"_L1].toString()))
            blocks.append(block);
    }
    return blocks;
}

bool PlannedInstance::isReplacedBy(const QString &argument) const
{
    return std::ranges::any_of(entry.replacePaths, [&](const QString &path) { return path.section(u'.', 0, 0).section(u'[', 0, 0) == argument; });
}

void PlanView::add(PlannedInstance instance)
{
    m_places.insert(instance.previousAddress.isEmpty() ? instance.address.text() : instance.previousAddress, instances.size());
    instances.append(std::move(instance));
}

const PlannedInstance *PlanView::find(const QString &address) const
{
    const auto place = m_places.constFind(address);
    return place == m_places.constEnd() ? nullptr : &instances[*place];
}

Result<PlanView> readPlanView(const gate::DetailedPlan &plan)
{
    if (!plan.configuration.isObject())
        return failure(u"stateless.plan"_s, tr("the plan cannot be read: %1").arg(tr("it has no configuration")));
    PlanView view;
    readBlocks(plan.configuration["root_module"_L1].toObject(), {}, view.blocks);
    for (auto one = plan.variables.begin(); one != plan.variables.end(); ++one)
        view.variables.insert(one.key(), one->toObject()["value"_L1]);
    for (const gate::ResourceChange &entry : plan.resources) {
        if (entry.isData)
            view.deferredReads.insert(Address{entry.module, u"data."_s + entry.type, entry.name, {}}.declaration());
        const PlannedInstance instance{{entry.module, entry.type, entry.name, keyOf(entry.index)}, entry.previousAddress, entry.actions,
                                       entry.actionReason, entry.before.toObject(), entry.after.toObject(), entry};
        if (entry.isCurrent())
            view.add(instance);
        else if (!entry.isData && instance.stands())
            view.deposed.append(instance);
    }
    return view;
}

} // namespace csis::stateless
