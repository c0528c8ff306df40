// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/unfinishedwork.h"

#include "core/aws/addresses.h"
#include "core/aws/transitions.h"
#include "core/gate/datalesstypes.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QList<terraform::Sanction> abandonedPartsOfRoot(const meta::MetaState &meta, const QString &root)
{
    QList<terraform::Sanction> sanctions;
    const meta::Resources resources(meta);
    for (const auto &[name, entry] : resources.record()[QString(storagesKind)].map()) {
        for (const QString &address :
             entry[u"root"_s].text() == root ? abandonedParts(meta, name) : QStringList())
            sanctions.append({address, u"storage %1 was never created"_s.arg(name), {}});
    }
    return sanctions;
}

} // namespace

bool isLastApplyUnfinished(const meta::MetaState &meta, const QString &root)
{
    return meta::appliedRoots(meta).value(root).raw[QString(unfinishedKey)].boolean();
}

QStringList abandonedParts(const meta::MetaState &meta, const QString &storage)
{
    if (const auto state = meta.storageState.constFind(storage);
        state != meta.storageState.cend() && state->state == "active"_L1)
        return {};
    const meta::ResourceRecord record = meta::Resources(meta).find(storagesKind, storage);
    QStringList addresses;
    for (const QString &part : record.retained ? QStringList() : record.parts.keys()) {
        if (gate::holdsNoData(part.section(u'.', 0, 0)))
            addresses.append(moduleAddress({storagesKind, storage}) + u'.' + part);
    }
    return addresses;
}

bool hasUnfinishedWork(const Scope &scope, const QString &root)
{
    return isLastApplyUnfinished(scope.meta, root) || scope.leftovers.contains({{}, root}) ||
           !abandonedPartsOfRoot(scope.meta, root).isEmpty();
}

void addUnfinishedWork(terraform::GatedRoot &gated, const Scope &scope)
{
    gated.sanctions +=
        unfinishedResources(scope.meta, gated.root) + abandonedPartsOfRoot(scope.meta, gated.root);
    auto strays = scope.leftovers.value({{}, gated.root}).strays;
    std::ranges::stable_sort(strays, {}, [](const auto &stray) { return leftoverKindOf(stray.second); });
    for (const auto &[item, id] : std::as_const(strays))
        gated.effects.append(
            {terraform::EffectKind::DeleteLeftover, u"%1/%2:%3"_s.arg(item.kind, item.name, id), {}});
}

} // namespace csis::aws
