// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/approval.h"

#include "core/desk/changeaspects.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

using ExpectedItem = events::Forecast::Item;

bool expectsSetting(const ExpectedItem &expected, const QString &key, const QString &before,
                    const QString &after)
{
    return std::ranges::any_of(expected.settings, [&](const events::Forecast::Setting &setting) {
        return setting.key == key && setting.before == before && setting.after == after;
    });
}

bool onlyCreates(const ItemChanges &planned)
{
    return std::ranges::all_of(planned.resources,
                               [](const ResourceChange &one) { return one.action == ReviewAction::Create; });
}

bool isExpectedCreation(const ItemChanges &planned, const ExpectedItem &expected)
{
    static const QHash<QString, QString> keys{{u"aws_instance.instance_type"_s, u"machine_type"_s},
                                              {u"aws_ebs_volume.size"_s, u"size"_s}};
    for (const ResourceChange &change : planned.resources) {
        if (change.attributes.isEmpty()) // its plan could not be read
            return false;
        for (const gate::Attribute &attribute : change.attributes) {
            const QString key = keys.value(change.type + u'.' + attribute.path);
            if (!key.isEmpty() && !expectsSetting(expected, key, {}, attribute.after))
                return false;
        }
    }
    return onlyCreates(planned);
}

bool isExpectedAspect(const ChangeAspect &aspect, const ExpectedItem &expected)
{
    using enum ChangeAspect::Kind;
    const bool changesMounts = !expected.attached.isEmpty() || !expected.detached.isEmpty();
    switch (aspect.kind) {
    case MachineType:
        return expectsSetting(expected, u"machine_type"_s, aspect.before, aspect.after);
    case RootSize:
        return expectsSetting(expected, u"root_volume_size"_s, aspect.before, aspect.after);
    case Size:
        return expectsSetting(expected, u"size"_s, aspect.before, aspect.after);
    case Attach:
    case Detach: // these are counted
        return true;
    case Network:
        return changesMounts;
    case Accounts:
        return aspect.action == ReviewAction::Update && (changesMounts || !expected.updates.isEmpty());
    case Members:
        return !expected.access.isEmpty();
    case Name:
        return !expected.formerName.isEmpty();
    case Schedule:
    case Backups:
    case Tags:
    case Other:
        break;
    }
    return false;
}

bool isExpectedUpdate(const ItemChanges &planned, const ExpectedItem &expected)
{
    const QList<ChangeAspect> aspects = aspectsOf(planned);
    const auto count = [&](ChangeAspect::Kind kind) {
        return std::ranges::count(aspects, kind, &ChangeAspect::kind);
    };
    return count(ChangeAspect::Kind::Attach) <= expected.attached.size() &&
           count(ChangeAspect::Kind::Detach) <= expected.detached.size() &&
           std::ranges::all_of(aspects,
                               [&](const ChangeAspect &one) { return isExpectedAspect(one, expected); });
}

bool isExpectedEffect(events::EffectKind kind, const ExpectedItem &expected)
{
    using enum events::EffectKind;
    const bool isNew = expected.action == ExpectedItem::Action::Create;
    if (kind == UpdateInstances)
        return isNew || !expected.updates.isEmpty();
    if (kind == Unmount)
        return !expected.detached.isEmpty();
    if (kind == SetTypes)
        return std::ranges::contains(expected.settings, u"machine_type"_s, &events::Forecast::Setting::key);
    return isNew && kind == Alias;
}

} // namespace

bool Approval::isExpected(const ItemChanges &planned) const
{
    if (planned.destroysData || planned.isExposed || planned.blocked)
        return false;
    if (planned.effects.isEmpty() && aspectsOf(planned).isEmpty())
        return true;
    const auto expected = std::ranges::find_if(*m_shown.expected, [&](const ExpectedItem &one) {
        // The first instance of a root module brings the security group that all of them use.
        if (planned.item.kind.isEmpty())
            return one.root == planned.root && one.action == ExpectedItem::Action::Create;
        return one.root == planned.root && model::ItemRef{one.kind, one.name} == planned.item;
    });
    if (expected == m_shown.expected->end())
        return false;
    if (planned.item.kind.isEmpty())
        return onlyCreates(planned) && std::ranges::all_of(planned.resources, [](const ResourceChange &one) {
                   return one.type == "aws_security_group"_L1;
               });

    constexpr double cent = 0.01;
    if (planned.cost.monthly > expected->monthly + cent ||
        (planned.cost.hasUnknown && !expected->hasUnknownPrice) ||
        !std::ranges::all_of(planned.effects,
                             [&](events::EffectKind kind) { return isExpectedEffect(kind, *expected); }))
        return false;
    if (expected->action == ExpectedItem::Action::Create)
        return isExpectedCreation(planned, *expected);
    return expected->action == ExpectedItem::Action::Update && isExpectedUpdate(planned, *expected);
}

bool Approval::cover(const events::Ask &question, const Review &now)
{
    const QString &root = question.root;
    if (root.isEmpty() || m_asked.contains(root))
        return false;
    m_asked.insert(root);
    QList<ItemChanges> items = now.items;
    items.removeIf([&](const ItemChanges &item) { return item.root != root; });
    if (m_shown.approvable.contains(root))
        return m_shown.approvable[root] == question.digest &&
               (m_deletions == Deletions::Confirmed ||
                std::ranges::none_of(items, &ItemChanges::destroysData));

    return m_shown.expected && !now.loading && std::ranges::contains(now.gates, root, &events::Gate::root) &&
           std::ranges::all_of(now.warnings,
                               [this](const QString &one) { return m_shown.warnings.contains(one); }) &&
           std::ranges::all_of(items, std::bind_front(&Approval::isExpected, this));
}

} // namespace csis::desk
