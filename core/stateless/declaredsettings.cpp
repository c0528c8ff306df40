// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/declaredsettings.h"

#include "core/stateless/readback.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

using Instances = QList<const PlannedInstance *>;

constexpr auto whileDeclared = ":declared"_L1;

// The IDs of new resources are not known yet, so the setting's references decide among them.
Instances possibleParents(const TypeRow &row, const PlannedInstance &setting, Instances candidates,
                          const QList<Origin> &origins)
{
    if (const QJsonValue id = setting.after[row.parentArgument]; id.isString()) {
        candidates.removeIf([&](const PlannedInstance *one) {
            return one->after[row.parentAttribute] != id && one->after[row.parentArgument] != id;
        });
        return candidates;
    }
    candidates.removeIf([](const PlannedInstance *one) { return !one->actions.contains("create"_L1); });
    const auto prefer = [&candidates](const auto &isBetter) {
        if (std::ranges::any_of(std::as_const(candidates), isBetter))
            candidates.removeIf(std::not_fn(isBetter));
    };
    prefer([&](const PlannedInstance *one) {
        return std::ranges::contains(origins, one->address.declaration(), &Origin::declaration);
    });
    prefer([&](const PlannedInstance *one) { return one->address.module == setting.address.module; });
    return candidates;
}

void addSettingsOfType(const TypeRow &row, const PlanView &view, const QHash<QString, BlockFacts> &blocks,
                       DeclaredSettings &found)
{
    Instances parents;
    for (const PlannedInstance &one : view.instances) {
        if (one.isDeclared() && one.address.type == row.parentType)
            parents.append(&one);
    }
    QHash<const PlannedInstance *, Instances> parentsOf;
    for (const PlannedInstance &one : view.instances) {
        if (one.isDeclared() && one.address.type == row.type) {
            const QList<Origin> origins = blocks.value(one.address.declaration()).parentOrigins;
            parentsOf.insert(&one, possibleParents(row, one, parents, origins));
        }
    }
    for (const PlannedInstance &setting : view.instances) {
        const Instances candidates = parentsOf.value(&setting);
        const auto isLikeDefault = [&](const PlannedInstance *parent) {
            return satisfies(row.likeDefault, merged(setting.after, {{u"parent"_s, parent->after}}));
        };
        if (std::ranges::none_of(candidates, isLikeDefault))
            continue;
        // A parent has one setting of a type, so as many settings as candidates leave none of them out.
        if (std::ranges::count(std::as_const(parentsOf), candidates) < candidates.size()) {
            found.errors.append(
                {u"stateless.unrecorded-removal"_s,
                 tr("%1 looks like an AWS default, and the plan does not show which new %2 it belongs to, so "
                    "its removal would go unnoticed. Apply those resources first.")
                     .arg(setting.address.text(), row.parentType)});
            continue;
        }
        const bool stays = !row.staysInPlace.isEmpty() && satisfies(row.staysInPlace, setting.after);
        for (const PlannedInstance *parent : candidates)
            found.types[parent->address.text()].append(stays ? QString(row.type + whileDeclared) : row.type);
    }
}

} // namespace

DeclaredSettings findDeclaredSettings(const PlanView &view, const QHash<QString, BlockFacts> &blocks)
{
    DeclaredSettings found;
    for (const TypeRow &row : catalog().types) {
        if (!row.likeDefault.isEmpty())
            addSettingsOfType(row, view, blocks, found);
    }
    return found;
}

QString settingsTagValue(const QString &liveValue, const QStringList &declaredTypes)
{
    QStringList types = liveValue.split(u' ', Qt::SkipEmptyParts) + declaredTypes;
    types.sort();
    types.removeDuplicates();
    return types.join(u' ');
}

void forgetSettingsThatStay(Tags &tags)
{
    const auto tag = tags.find(QString::fromLatin1(settingsTag));
    if (tag == tags.end())
        return;
    QStringList types = tag->split(u' ');
    types.removeIf([](const QString &type) { return type.endsWith(whileDeclared); });
    *tag = types.join(u' ');
}

bool declaresSettingThatStays(const QJsonObject &parent, const TypeRow &row)
{
    return tagsIn(parent)
        .value(QLatin1StringView(settingsTag))
        .split(u' ')
        .contains(row.type + whileDeclared);
}

const PlannedInstance *parentThatDeclared(const TypeRow &row, const QJsonObject &arguments,
                                          const PlanView &view)
{
    if (row.staysInPlace.isEmpty())
        return nullptr;
    const auto found = std::ranges::find_if(view.instances, [&](const PlannedInstance &one) {
        return one.address.type == row.parentType && !one.destroys() &&
               one.before[row.parentAttribute] == arguments[row.parentArgument] &&
               declaresSettingThatStays(one.before, row);
    });
    return found == view.instances.end() ? nullptr : &*found;
}

} // namespace csis::stateless
