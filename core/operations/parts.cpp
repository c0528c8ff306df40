// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/parts.h"

#include "core/aws/addresses.h"
#include "core/aws/place.h"
#include "core/aws/unfinishedwork.h"
#include "core/gate/datalesstypes.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/resources.h"

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

// Without values, a part that is addressed by its ID can still be seen to be gone.
void addRecordedIds(RootParts &root, const model::ItemRef &item, const meta::ResourceRecord &record)
{
    for (const auto &[address, id] : record.parts.asKeyValueRange()) {
        const deployed::AppliedResource applied{aws::moduleAddress(item), address, id};
        if (applied.kind() && applied.kind()->id == QStringList{u"id"_s} && !id.isEmpty())
            root.parts.append({item, applied});
    }
}

void addResources(RootParts &root, const meta::AppliedRoot &applied,
                  const deployed::AppliedResources &resources, const QHash<QString, model::ItemRef> &byModule)
{
    // A revocation rewrites the lists of accounts before any apply.
    const bool hasRevoked = std::ranges::any_of(
        applied.revoked, [&](const meta::Revocation &one) { return one.run > applied.run; });
    root.omitted = resources.omitted;
    for (const deployed::AppliedResource &resource : resources.resources) {
        const model::ItemRef item = byModule.value(resource.module, {{}, root.root});
        if ((hasRevoked && gate::isAccountList(resource.fullAddress())) ||
            (item.kind.isEmpty() && !resource.module.isEmpty()))
            root.omitted.append(resource.kind()->type);
        else
            root.parts.append({item, resource});
    }
    root.omitted.removeDuplicates();
}

} // namespace

QList<RootParts> appliedParts(const config::Configuration &configuration, const meta::MetaState &meta)
{
    const meta::Resources records(meta);
    QMap<QString, QList<model::ItemRef>> itemsByRoot;
    QHash<QString, model::ItemRef> byModule;
    for (const model::ItemRef &item : lifecycle::deployedItems(meta)) {
        itemsByRoot[lifecycle::rootOfItem(configuration, meta, item)].append(item);
        // A state has the former name until the rename is applied, even if another item has that name by now.
        for (const QString &former : records.find(item.kind, item.name).movedFrom)
            byModule.insert(aws::moduleAddress({item.kind, former}), item);
        if (!byModule.contains(aws::moduleAddress(item)))
            byModule.insert(aws::moduleAddress(item), item);
    }
    QList<RootParts> roots;
    for (const auto &[name, applied] : meta::appliedRoots(meta).asKeyValueRange()) {
        const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, name);
        if (!builder)
            builder = configuration.builder(config::BuilderClass::Storage, name);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
        const auto resources = deployed::AppliedResources::of(applied);
        if (!runtime || applied.isShutDown || (!resources && !itemsByRoot.contains(name)))
            continue;
        RootParts &root = roots.emplaceBack(name, runtime);
        root.hasValues = resources.has_value();
        if (resources)
            addResources(root, applied, *resources, byModule);
        else if (!aws::isLastApplyUnfinished(meta, name))
            for (const model::ItemRef &item : itemsByRoot.value(name))
                addRecordedIds(root, item, records.find(item.kind, item.name));
    }
    return roots;
}

} // namespace csis::operations
