// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/approval.h"

#include "core/gate/datalesstypes.h"
#include "core/gate/guards.h"
#include "core/model/internalports.h"
#include "core/model/sshranges.h"
#include "core/runreview/reviewtext.h"
#include "core/runreview/unlistedchanges.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

using ExpectedItem = events::PendingItem;

bool onlyCreates(const ItemChanges &planned)
{
    return std::ranges::all_of(planned.resources,
                               [](const ResourceChange &one) { return one.action == ReviewAction::Create; });
}

bool hasExpectedValues(const ItemChanges &planned, const ExpectedItem &expected)
{
    for (const ResourceChange &change : planned.resources) {
        if (change.attributes.isEmpty() &&
            change.action != ReviewAction::Destroy) // its plan could not be read
            return false;
        for (const gate::Attribute &attribute : change.attributes) {
            // An instance's zone follows from its subnet, so no plan knows it.
            if (attribute.unknown && change.type == "aws_instance"_L1 &&
                attribute.path == "availability_zone"_L1)
                continue;
            if (const SettingChange *shown = expected.setting(keyOfAttribute(change, attribute.path));
                shown && shown->after != attribute.after)
                return false;
        }
    }
    return true;
}

bool isExpectedEffect(events::EffectKind kind, const ExpectedItem &expected)
{
    using enum events::EffectKind;
    const bool isNew = expected.action == ExpectedItem::Action::Create;
    if (kind == GrantAccess)
        return true;
    if (kind == UpdateInstances)
        return isNew || !expected.updates.isEmpty() || !expected.detached.isEmpty();
    if (expected.isDeleted())
        return kind == Stop || kind == Snapshot || kind == Detach || kind == Retire || kind == Alias;
    if (kind == Unmount || kind == Detach)
        return !expected.detached.isEmpty();
    if (kind == SecureSsh)
        return expected.setting(model::sshFromKey.toString()) != nullptr;
    if (kind == SetTypes)
        return expected.setting(u"machine_type") != nullptr;
    if (kind == AssignAddresses || kind == ReleaseAddresses)
        return expected.setting(u"internet") != nullptr;
    return isNew && kind == Alias;
}

// The ports of the rules that the pending changes of a root module open or close.
QStringList listedPorts(const QList<ExpectedItem> &forecast, const QString &root)
{
    QStringList ports;
    for (const ExpectedItem &item : forecast) {
        for (const SettingChange &change : item.root == root ? item.settings : QList<SettingChange>()) {
            if (change.key == events::openedPortKey && item.kind.isEmpty())
                ports.append(change.before);
            if (change.key != model::internalPortsKey)
                continue;
            for (const model::PortRange &range :
                 model::portRanges(entriesOfListValue(change.before) + entriesOfListValue(change.after)))
                ports.append(range.text());
        }
    }
    return ports;
}

// isExpected() has ruled out wider access other than `internal_ports`.
bool changesListedPorts(const ResourceChange &group, const QStringList &listed)
{
    return !listed.isEmpty() && group.action == ReviewAction::Update &&
           std::ranges::all_of(group.ports.opened + group.ports.closed,
                               [&](const QString &port) { return listed.contains(port); });
}

// The first instance of a root module brings the security group that all of them use, and that group follows
// their tags.
bool areSharedChangesExpected(const QList<ExpectedItem> &forecast, ItemChanges planned)
{
    planned.resources.removeIf(
        [](const ResourceChange &one) { return gate::isPublishedProgram(one.address); });
    const auto isGroup = [](const ResourceChange &one) { return one.type == "aws_security_group"_L1; };
    const QStringList listed = listedPorts(forecast, planned.root);
    const auto isRule = [](const gate::Attribute &one) { return one.path.startsWith("ingress"_L1); };
    for (ResourceChange &one : std::exchange(planned.resources, {})) {
        const bool hasListedRules =
            isGroup(one) && changesListedPorts(one, listed) && one.attributes.removeIf(isRule) > 0;
        if (!hasListedRules || !one.attributes.isEmpty())
            planned.resources.append(one);
    }
    return planned.effects.isEmpty() && std::ranges::all_of(planned.resources, isGroup) &&
           std::ranges::any_of(forecast, [&](const ExpectedItem &one) {
               return one.root == planned.root &&
                      (one.action == ExpectedItem::Action::Create ? onlyCreates(planned)
                                                                  : unlistedChanges(planned, one).isEmpty());
           });
}

bool onlyTearsDown(QList<ItemChanges> items, const QList<model::ItemRef> &announced)
{
    items.removeIf(std::mem_fn(&ItemChanges::applied));
    const auto isAnnounced = [&](const ItemChanges &one) {
        return one.isTeardown && announced.contains(one.item);
    };
    return items.removeIf(isAnnounced) > 0 &&
           std::ranges::all_of(items, [](const ItemChanges &one) { return isExpected({}, one); });
}

QList<gate::Block> notReviewed(const QString &cause, const QStringList &details = {})
{
    const QString heading = ReviewText::tr("NOT REVIEWED: %1. Plan again and review that plan.").arg(cause);
    return {{u"not-reviewed"_s, (QStringList{heading} + details).join(u"\n  "_s)}};
}

} // namespace

bool isExpected(const QList<events::PendingItem> &forecast, const ItemChanges &planned)
{
    const auto expected = std::ranges::find_if(forecast, [&](const ExpectedItem &one) {
        return one.root == planned.root && one.ref() == planned.item;
    });
    const auto isImpliedRule = [&](const QString &rule) {
        if (rule == gate::internalPortsRule)
            return std::ranges::any_of(forecast, [&](const ExpectedItem &one) {
                return one.root == planned.root && one.setting(model::internalPortsKey.toString());
            });
        return expected != forecast.end() && isImpliedExposure(rule, *expected);
    };
    const bool isImplied =
        !planned.exposures.isEmpty() && std::ranges::all_of(planned.exposures, isImpliedRule);
    if ((planned.isExposed && !isImplied) || planned.isAdopted || planned.blocked)
        return false;
    // A grant only follows the instances and their `storages`, whose changes have rows of their own.
    const auto isGrant = [](events::EffectKind kind) { return kind == events::EffectKind::GrantAccess; };
    if (!planned.destroysData && std::ranges::all_of(planned.effects, isGrant) &&
        unlistedChanges(planned, {}).isEmpty())
        return true;
    if (planned.item.kind.isEmpty())
        return areSharedChangesExpected(forecast, planned);
    if (expected == forecast.end())
        return false;
    constexpr double cent = 0.01;
    if (planned.cost.monthly > expected->monthly + cent ||
        (planned.cost.hasUnknown && !expected->hasUnknownPrice) ||
        !std::ranges::all_of(planned.effects,
                             [&](events::EffectKind kind) { return isExpectedEffect(kind, *expected); }))
        return false;
    const bool keepsData = !expected->keepsSnapshot || planned.effects.contains(events::EffectKind::Snapshot);
    if (expected->action == ExpectedItem::Action::Destroy)
        return planned.action == ReviewAction::Destroy && keepsData;
    if (expected->action == ExpectedItem::Action::Replace)
        return planned.action == ReviewAction::Replace && keepsData && hasExpectedValues(planned, *expected);
    if (planned.destroysData)
        return false;
    if (expected->action == ExpectedItem::Action::Create)
        return onlyCreates(planned) && hasExpectedValues(planned, *expected);
    return expected->action == ExpectedItem::Action::Update && unlistedChanges(planned, *expected).isEmpty();
}

QList<gate::Block> approvalBlocks(const ApprovedChanges &approved, const PlannedChanges &plan)
{
    if (plan.items && onlyTearsDown(*plan.items, approved.teardowns))
        return {};
    if (approved.terms) {
        const QStringList lines = gate::differences(*approved.terms, plan.terms, approved.leeway);
        return lines.isEmpty() ? QList<gate::Block>()
                               : notReviewed(ReviewText::tr("the plan differs from the reviewed one"), lines);
    }
    if (!approved.forecast || !plan.items)
        return notReviewed(ReviewText::tr("the reviewed run has no plan for this root module"));
    if (approved.forecastDigest != plan.forecastDigest ||
        !std::ranges::all_of(plan.warnings,
                             [&](const QString &one) { return approved.warnings.contains(one); }))
        return notReviewed(
            ReviewText::tr("the configuration or what is deployed has changed since the review"));
    QStringList names;
    for (const ItemChanges &item : *plan.items) {
        if (!isExpected(*approved.forecast, item))
            names.append(item.item.name);
    }
    if (names.isEmpty())
        return {};
    return notReviewed(
        ReviewText::tr("the plan goes beyond the reviewed changes of %1").arg(names.join(u", "_s)));
}

bool Approval::cover(const events::Ask &question, const Review &now)
{
    // A review knows a plan by the digest of its file.
    const auto termsOf = [](const QString &digest) { return gate::PlanTerms{{u"file"_s, {{digest}, {}}}}; };
    const QString &root = question.root;
    ApprovedChanges approved{.warnings = m_shown.warnings()};
    for (const ChangeRow &row : std::as_const(m_shown.rows)) {
        if (row.verb == pending::Verb::LaunchAndRemove || row.verb == pending::Verb::VerifyAndRemove)
            approved.teardowns.append(row.item);
    }
    if (!m_asked.contains(root)) {
        approved.forecast = m_shown.expected;
        if (m_shown.approvable.contains(root))
            approved.terms = termsOf(m_shown.approvable[root]);
    }
    m_asked.insert(root);
    PlannedChanges plan{.terms = termsOf(question.digest), .warnings = now.warnings()};
    if (!now.loading && std::ranges::contains(now.gates, root, &events::Gate::root))
        plan.items.emplace(now.items).removeIf([&](const ItemChanges &item) { return item.root != root; });
    return !root.isEmpty() && approvalBlocks(approved, plan).isEmpty();
}

QStringList Approval::news(const events::Ask &question, const Review &now) const
{
    QStringList lines;
    const QList<events::PendingItem> expected = m_shown.expected.value_or(QList<events::PendingItem>());
    for (const ItemChanges &planned : now.items) {
        const auto row = std::ranges::find(now.rows, planned.item, &ChangeRow::item);
        if (planned.root != question.root || planned.applied || row == now.rows.end() ||
            isExpected(expected, planned))
            continue;
        const auto shown = std::ranges::find(m_shown.rows, planned.item, &ChangeRow::item);
        const bool isNew = shown == m_shown.rows.end();
        const qsizetype before = lines.size();
        if (isNew || ReviewText::heading(*shown) != ReviewText::heading(*row))
            lines.append(ReviewText::heading(*row));
        for (const pending::ChangeLine &line : row->lines) {
            if (isNew || !shown->lines.contains(line))
                lines.append(u"%1: %2"_s.arg(row->title, line.text));
        }
        if (lines.size() == before)
            lines.append(
                ReviewText::tr("%1: its plan differs in details from what you approved.").arg(row->title));
    }
    const QStringList warnings = m_shown.warnings();
    for (const events::Note &note : now.notices) {
        if (!warnings.contains(note.message))
            lines.append(note.advice.sentenceOr(note.message));
    }
    return lines;
}

} // namespace csis::runreview
