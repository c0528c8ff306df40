// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/planchecks.h"

#include "core/gate/attributes.h"
#include "core/stateless/argumentstag.h"
#include "core/stateless/clusterkinds.h"
#include "core/stateless/convergence.h"
#include "core/stateless/estatemembers.h"
#include "core/stateless/readback.h"
#include "core/stateless/say.h"
#include "core/stateless/templates.h"

#include <QJsonArray>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// `mask` has the shape of `value`, with true where it is sensitive. A value that is missing is known only
// after the apply.
bool holdsSecret(const QJsonValue &mask, const QJsonValue &value)
{
    const QJsonArray elements = mask.toArray();
    for (qsizetype i = 0; i < elements.size(); ++i) {
        if (holdsSecret(elements[i], value[i]))
            return true;
    }
    if (mask.isObject())
        return std::ranges::any_of(mask.toObject().keys(),
                                   [&](const QString &key) { return holdsSecret(mask[key], value[key]); });
    return mask.toBool() && (value.isUndefined() || hasValue(value));
}

Result<void> checkDiscoverable(const PlannedInstance &instance, const PlanView &view,
                               const PlanCheckContext &context)
{
    const QString address = instance.address.text();
    const TypeRow *row = rowOf(instance.address.type);
    if (!row)
        return context.hasRecords || clusterKindOf(instance.address.type)
                   ? Result<void>()
                   : failure(u"stateless.unadmitted-type"_s,
                             tr("%1: only a record can identify this type").arg(address));
    const QString region = instance.after["region"_L1].toString();
    const QString searched =
        context.places.value(view.blocks.value(instance.address.declaration()).provider).region;
    if (!region.isEmpty() && region != searched)
        return failure(u"stateless.resource-region"_s,
                       tr("%1 is in %2, but its provider is for %3. Use a provider alias for %2.")
                           .arg(address, region, searched));
    const BlockFacts facts = context.blocks.value(instance.address.declaration());
    const QStringList names = unverifiableArguments(*row, instance, facts.written, facts.nonEmpty);
    if (!context.hasRecords && !names.isEmpty())
        return failure(u"stateless.needs-records"_s,
                       tr("%1: this value of `%2` cannot be verified in AWS, only by a record")
                           .arg(address, names.first()));
    return {};
}

// An undeclared resource of the same parent, which OpenTofu with a state may update instead of creating
// `instance`.
const PlannedInstance *possiblePredecessor(const TypeRow &row, const PlannedInstance &instance,
                                           const PlanView &view)
{
    if (!row.isRenamedInPlace || !instance.isNew())
        return nullptr;
    const auto found = std::ranges::find_if(view.instances, [&](const PlannedInstance &other) {
        return other.address.type == row.type && !other.isDeclared() && other.destroys() &&
               other.before[row.parentArgument] == instance.after[row.parentArgument];
    });
    return found == view.instances.end() ? nullptr : &*found;
}

// Without records, a later plan could differ from the one that OpenTofu makes with a state.
Result<void> checkRemembered(const PlannedInstance &instance, const PlanView &view,
                             const EstateMembers &members, const PlanCheckContext &context)
{
    const TypeRow *row = rowOf(instance.address.type);
    if (!row || context.hasRecords || context.policy.allowsUnrecorded)
        return {};
    const QString address = instance.address.text();
    const QSet<QString> written = context.blocks.value(instance.address.declaration()).written;
    if (const QStringList names = untaggableArguments(*row, instance, written); !names.isEmpty())
        return failure(u"stateless.unrecorded-argument"_s,
                       tr("%1: a tag cannot hold the value of `%2`. Use a short value without spaces or "
                          "special characters that is known before the apply and is not sensitive.")
                           .arg(address, names.join(u"`, `"_s)));
    const QStringList paths = unrecordedArguments(*row, instance, written);
    if (!paths.isEmpty())
        return failure(
            u"stateless.unrecorded-argument"_s,
            tr("%1: only a record can show a later change of `%2`").arg(address, paths.join(u"`, `"_s)));
    if (hasUnexplainedCode(*row, instance, written))
        return failure(u"stateless.unrecorded-argument"_s,
                       tr("%1: the deployed code is not the configured package. To upload it, set "
                          "source_code_hash with filebase64sha256().")
                           .arg(address));
    if (const PlannedInstance *earlier = possiblePredecessor(*row, instance, view))
        return failure(u"stateless.unrecorded-removal"_s,
                       tr("%1 is new and %2 is no longer declared. Only a record can show whether one was "
                          "edited into the other. Add and remove them in separate applies.")
                           .arg(address, earlier->address.text()));
    if (row->finding == Finding::Parents && !members.revealRemovalOf(*row, instance))
        return failure(u"stateless.unrecorded-removal"_s,
                       tr("%1 has no tags and refers to something outside the estate, so only a record can "
                          "show that it was edited or removed")
                           .arg(address));
    return {};
}

// Discovery searches only where a provider block points.
Result<void> checkSinglePlace(const PlanView &view, const PlanCheckContext &context)
{
    if (context.hasRecords || context.policy.allowsUnrecorded)
        return {};
    QStringList places;
    for (const auto &[declaration, block] : view.blocks.asKeyValueRange()) {
        const CloudPlace place = context.places.value(block.provider);
        const QString name = place.account + u'/' + place.region;
        const auto isOfBlock = [&declaration](const PlannedInstance &one) {
            return one.isDeclared() && one.address.type.startsWith("aws_"_L1) &&
                   one.address.declaration() == declaration;
        };
        if (!places.contains(name) && std::ranges::any_of(view.instances, isOfBlock))
            places.append(name);
    }
    if (places.size() < 2)
        return {};
    places.sort();
    return failure(u"stateless.unrecorded-removal"_s,
                   tr("The estate has resources in several accounts or regions (%1). Only a record can show "
                      "that some were removed together with their provider block")
                       .arg(places.join(u", "_s)));
}

Result<void> checkOwnership(const PlannedInstance &instance, const PlanCheckContext &context)
{
    const QString address = instance.address.text();
    const Marker marker = readMarker(tagsIn(instance.before), context.estate);
    const bool isTaggedOtherwise =
        marker.kind == Marker::Kind::OtherEstate ||
        (!marker.address.isEmpty() && !spellings(instance.address).contains(marker.address));
    if (instance.entry.isImported && isTaggedOtherwise)
        return failure(
            u"stateless.other-estate"_s,
            tr("%1: the imported resource is already managed in estate %2. Release it there first.")
                .arg(address, marker.estate));
    if (context.policy.untagsDeclared && instance.actions.contains("create"_L1))
        return failure(u"stateless.policy"_s,
                       tr("%1 would be created without ownership tags, and no later run would find it. Do "
                          "not use declared_tagged = \"untag\" for this plan.")
                           .arg(address));
    if (context.policy.untagsDeclared && tagsIn(instance.after).contains(QLatin1StringView(estateTag)))
        return failure(u"stateless.policy"_s, tr("%1 cannot be untagged because the configuration sets "
                                                 "tofu-estate. Remove that tag and pass --estate.")
                                                  .arg(address));
    if (context.policy.refusesSecrets && context.hasRecords &&
        holdsSecret(instance.entry.afterSensitive, instance.after))
        return failure(u"stateless.strict-secrets"_s, tr("%1 has a sensitive value that the record store "
                                                         "would keep. Remove it, or set secrets = \"store\".")
                                                          .arg(address));
    return {};
}

// With a state, a rename or an import leaves the instances of an Auto Scaling group running.
Result<void> checkInstanceRefresh(const PlannedInstance &instance)
{
    if (!refreshesInstancesForTags(instance) || instance.actions != QStringList{u"update"_s} ||
        tagsIn(instance.before) == tagsIn(instance.after) ||
        ownTagBlocks(instance.before) != ownTagBlocks(instance.after) ||
        gate::isMarked(instance.entry.afterUnknown["tag"_L1]))
        return {};
    return failure(u"stateless.instance-refresh"_s,
                   tr("%1: changing its ownership tags would replace its instances. Remove `tag` from "
                      "`instance_refresh.triggers` until they are changed. For a rename, use a moved block.")
                       .arg(instance.address.text()));
}

// A resource that is destroyed while the plan creates its like may have been renamed. Returns the old and the
// new address, those of the module calls if a whole module was renamed.
std::optional<std::pair<QString, QString>> likelyMove(const gate::Change &destroyed, const gate::Plan &plan)
{
    QStringList ofSameType;
    for (const gate::Change &change : plan.changes) {
        if (change.action != gate::PlanAction::Create || change.type != destroyed.type)
            continue;
        if (change.address.startsWith("module."_L1) && destroyed.address.startsWith("module."_L1) &&
            change.address.section(u'.', 2) == destroyed.address.section(u'.', 2))
            return {{destroyed.address.section(u'.', 0, 1), change.address.section(u'.', 0, 1)}};
        ofSameType.append(change.address);
    }
    if (destroyed.action == gate::PlanAction::Delete && ofSameType.size() == 1)
        return {{destroyed.address, ofSameType.first()}};
    return std::nullopt;
}

void offerRemedies(gate::Block &block, const gate::Change &change, const gate::Plan &plan)
{
    using enum gate::Remedy::Kind;
    const auto isNamed = [&change](const char *name) {
        return change.address.startsWith(change.type + u'.' + QLatin1StringView(name) + u'[');
    };
    block.advice.remedies = {{AllowDestroy, {u"--allow-destroy"_s, change.address}}};
    if (isNamed(undeclaredName) || isNamed(foreignName)) {
        const QString subject = isNamed(foreignName) ? change.address.section(u'"', 1, -2) : change.address;
        block.advice.remedies.append({Ignore, {u"--foreign"_s, subject}});
    } else if (const auto move = likelyMove(change, plan)) {
        block.arguments = {{u"from"_s, move->first}, {u"to"_s, move->second}};
        block.advice.remedies.append({Move});
    }
}

} // namespace

bool refreshesInstancesForTags(const PlannedInstance &instance)
{
    return valuesAt(instance.after, u"instance_refresh.triggers"_s).contains(QJsonValue(u"tag"_s));
}

QList<Error> checkPlannedValues(const PlanView &view, const PlanCheckContext &context)
{
    QList<Error> errors;
    const EstateMembers members(view, context.blocks);
    QMap<QString, QString> unadopted = context.policy.adoptIds;
    for (const PlannedInstance &instance : view.instances) {
        // The provider's read is more recent than the listing that selected the resource.
        const Marker owner = readMarker(tagsIn(instance.before), context.estate);
        if (instance.destroys() && owner.kind == Marker::Kind::OtherEstate)
            errors.append({u"stateless.other-estate"_s,
                           tr("%1 now belongs to estate %2 and cannot be destroyed here. Plan again.")
                               .arg(instance.address.text(), owner.estate)});
        if (!instance.isDeclared())
            continue;
        if (instance.before["id"_L1] == unadopted.value(instance.address.text()))
            unadopted.remove(instance.address.text());
        if (const Result<void> checked =
                checkDiscoverable(instance, view, context)
                    .and_then([&] { return checkOwnership(instance, context); })
                    .and_then([&] { return checkRemembered(instance, view, members, context); })
                    .and_then([&] { return checkInstanceRefresh(instance); });
            !checked)
            errors.append(checked.error());
    }
    if (const Result<void> checked = checkSinglePlace(view, context); !checked)
        errors.append(checked.error());
    for (const auto &[address, id] : unadopted.asKeyValueRange())
        errors.append({u"stateless.adopt"_s, tr("Cannot adopt %2 as %1. Give the address of a taggable "
                                                "resource that the plan would otherwise create.")
                                                 .arg(address, id)});
    return errors;
}

gate::Verdict gateEstate(gate::Plan plan, const gate::Whitelist &whitelist,
                         const QList<gate::GuardSanction> &allowed, const Policy &policy,
                         const QList<AdoptionCandidate> &candidates, const QStringList &released)
{
    // The prior state holds little more than IDs, some of them guesses, so differences from it are not drift.
    if (plan.facts) {
        plan.facts->drifted.clear();
        plan.facts->vanished.clear();
    }
    gate::Guards guards;
    guards.sanctions = allowed;
    // The gate catches a rename by its destroy. Under this policy there is none.
    QHash<QString, QString> releasedByType;
    for (const QString &address :
         policy.undeclaredTagged == Policy::Undeclared::Untag ? released : QStringList())
        releasedByType.insert(parseAddress(address).value_or(Address()).type, address);
    for (gate::Change &change : plan.changes) {
        const TypeRow *row = rowOf(change.type);
        if (policy.untagsDeclared)
            guards.sanctions.append({change.address, u"ownership-tags"_s, u"declared_tagged = \"untag\""_s});
        if (change.action == gate::PlanAction::Create && releasedByType.contains(change.type))
            change.losses.append(
                {u"recreate"_s,
                 gate::LossClass::Loss,
                 tr("it may duplicate %1, which is being released; for a rename, add a moved block")
                     .arg(releasedByType.value(change.type)),
                 {},
                 {}});
        else if (policy.refusesUnrecorded && change.action == gate::PlanAction::Create &&
                 (!row || row->finding == Finding::Record ||
                  policy.recordOnly.covers(change.type, change.address)))
            change.losses.append({u"recreate"_s,
                                  gate::LossClass::Loss,
                                  tr("it has no record, so it may exist already"),
                                  {},
                                  {}});
    }
    gate::Verdict verdict = gate::judge(std::move(plan), whitelist);
    auto block = verdict.blocks.begin(); // so far, one for each blocked destroy
    for (const gate::Change &change : std::as_const(verdict.plan.changes)) {
        if (change.sanction == gate::Sanction::Refused)
            offerRemedies(*block++, change, verdict.plan);
    }
    gate::applyGuards(verdict, guards, std::nullopt);
    for (const AdoptionCandidate &candidate : candidates) {
        if (!candidate.blocks)
            continue;
        verdict.notes.clear();
        gate::Block block{
            u"unowned"_s,
            tr("%1: %2 already exists and has no ownership tags. Use another name, or pass --adopt '%1'.")
                .arg(candidate.address, candidate.id),
            {{}, {{gate::Remedy::Kind::Adopt, {u"--adopt"_s, candidate.address + u'=' + candidate.id}}}},
            {},
            candidate.address};
        block.arguments = {{u"id"_s, candidate.id}};
        verdict.refuse(block);
    }
    return verdict;
}

} // namespace csis::stateless
