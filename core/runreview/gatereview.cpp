// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/gatereview.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/gate/datalesstypes.h"
#include "core/runreview/gatetext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

std::optional<ReviewAction> reviewActionOf(const gate::Change &change)
{
    if (change.destroys())
        return change.replaces() ? ReviewAction::Replace : ReviewAction::Destroy;
    if (change.actions.contains("forget"_L1))
        return ReviewAction::Forget;
    if (change.actions.contains("create"_L1))
        return ReviewAction::Create;
    if (change.actions.contains("update"_L1))
        return ReviewAction::Update;
    if (change.isImported)
        return ReviewAction::Import;
    return change.previousAddress.isEmpty() ? std::nullopt : std::optional(ReviewAction::Move);
}

// A replacement is half done after its first operation.
std::optional<events::ResourceProgress> progressOf(const RootReport::Operations &operations,
                                                   ReviewAction action)
{
    using enum events::ResourceProgress::State;
    for (const events::ResourceProgress &operation : operations) {
        if (operation.state != Done)
            return operation;
    }
    if (operations.size() < (action == ReviewAction::Replace ? 2 : 1))
        return std::nullopt;
    return operations.first();
}

} // namespace

void GateReview::addName(const QString &kind, const QString &name)
{
    m_names.insert({kind, hclLabel(name)}, name);
}

model::ItemRef GateReview::itemAt(const QString &address, const QString &root) const
{
    static const QRegularExpression module(u"^module\\.(storage|instance)_([^.\\[]+)"_s);
    if (m_kind != events::RunKind::Project)
        return {resourceKind, address};
    if (address.startsWith(aws::accountModule))
        return {aws::accountsKind, root};
    const auto match = module.match(address);
    if (!match.hasMatch())
        return {{}, root};
    const model::ItemRef label{match.captured(1) + u's', match.captured(2)};
    return {label.kind, m_names.value(label, label.name)};
}

void GateReview::addConsequences(ItemChanges &item, const events::Change &change, ReviewAction action) const
{
    // Nothing is known about what the resources of somebody's own root module hold.
    const bool isStateless = m_kind == events::RunKind::Stateless;
    item.blocked |= change.sanction == gate::Sanction::Refused;
    item.destroysData |= change.destroys() && (isStateless || holdsData(change));
    if (change.destroys() || change.lossClass() >= gate::LossClass::Exposure)
        item.findings.append(change);
    if (!change.declaredBy.isEmpty())
        item.notes.append(tr("Allowed by the gate: %1").arg(change.declaredBy));
    if (!change.previousAddress.isEmpty())
        item.notes.append(tr("Moved from %1").arg(change.previousAddress));
    if (change.isDeposed)
        item.notes.append(tr("This object is left over from an earlier replacement."));
    for (const gate::Loss &loss : change.losses) {
        if (loss.rule == "import"_L1 && !loss.sanctionedBy.isEmpty() &&
            gate::isPublishedProgram(change.address))
            continue; // the plan overwrites it with our own program
        item.blocked |= loss.lossClass >= gate::LossClass::Exposure && loss.sanctionedBy.isEmpty();
        // What is forgotten stays in AWS.
        item.destroysData |= loss.lossClass == gate::LossClass::Loss && loss.rule != "forget"_L1;
        (loss.rule == "import"_L1 ? item.isAdopted : item.isExposed) |=
            loss.lossClass == gate::LossClass::Exposure;
        if (loss.lossClass == gate::LossClass::Exposure && loss.rule != "import"_L1)
            item.exposures.append(loss.rule);
        item.widensAccess |= loss.lossClass == gate::LossClass::Exposure && isStateless;
        // An outage rule compares old and new values, which says little about a resource that is re-created.
        if (action != ReviewAction::Replace || loss.lossClass != gate::LossClass::Outage)
            item.notes.append(tr("Consequence: %1").arg(loss.text));
    }
}

QList<ItemChanges> GateReview::itemsOf(const RootReport &root) const
{
    const events::Gate &gate = *root.gate;
    QMap<model::ItemRef, ItemChanges> items;
    QHash<model::ItemRef, ReviewAction> mainActions;
    for (const events::Change &change : gate.changes) {
        const auto action = reviewActionOf(change);
        if (!action)
            continue;
        const model::ItemRef ref = itemAt(change.address, gate.root);
        ItemChanges &item = items[ref];
        item.resources.append(
            {change.address, *action,
             root.details ? root.details->changes.value(change.address) : QList<gate::Attribute>(),
             root.ids.value(change.address), progressOf(root.progress.value(change.address), *action),
             change.type, change.actionReason == "replace_because_tainted"_L1,
             root.details ? root.details->ports.value(change.address) : aws::PortChanges()});
        if (holdsData(change) || ref.kind.isEmpty() || ref.kind == resourceKind)
            mainActions.insert(ref, std::min(*action, mainActions.value(ref, *action)));
        addConsequences(item, change, *action);
    }
    for (const events::SideEffect &effect : gate.sideEffects) {
        const auto known = std::find_if(items.keyBegin(), items.keyEnd(), [&](const model::ItemRef &ref) {
            return ref.kind == effect.item.kind && hclLabel(ref.name) == hclLabel(effect.item.name);
        });
        ItemChanges &item = items[known == items.keyEnd() ? effect.item : *known];
        item.notes.append(tr("Side effect: %1").arg(effect.text));
        item.effects.append(effect.kind);
        item.destroysData |= effect.destroysData;
        if (effect.kind == events::EffectKind::Bake)
            mainActions.insert(effect.item, ReviewAction::Create);
    }
    for (auto [ref, item] : items.asKeyValueRange()) {
        item.item = ref;
        item.root = gate.root;
        item.applied =
            root.applied || (m_kind == events::RunKind::Bake &&
                             std::ranges::all_of(gate.sideEffects, [&](const events::SideEffect &build) {
                                 return build.item != ref || root.finishedSteps.contains(build.step);
                             }));
        item.action = mainActions.value(ref, ReviewAction::Update);
        item.notes.removeDuplicates();
        std::ranges::stable_sort(item.resources, {}, &ResourceChange::action);
    }
    return items.values();
}

QList<ItemChanges> GateReview::itemsOf(const events::Waiting &waiting) const
{
    QMap<model::ItemRef, ItemChanges> items;
    for (const auto &[address, reason] : waiting.destroys) {
        const model::ItemRef ref = itemAt(address, waiting.root);
        if (!items.contains(ref))
            items.insert(ref, {ref, waiting.root, ReviewAction::Update, {}, {}});
        ItemChanges &item = items[ref];
        item.notes.append(tr("Requested, but not planned yet: %1").arg(reason));
        item.notes.removeDuplicates();
        const QString module = aws::moduleAddress(ref);
        if (address != module && address != module + u".aws_instance.this"_s)
            continue;
        item.action = address == module ? ReviewAction::Destroy : ReviewAction::Replace;
        item.destroysData = true;
        item.resources = {{address, item.action, {}}};
    }
    return items.values();
}

QList<RunBlock> GateReview::blocksOf(const events::Gate &gate) const
{
    if (m_kind != events::RunKind::Project || gate.blocks.isEmpty())
        return {blockOf(gate)};
    QList<std::pair<model::ItemRef, QList<gate::Block>>> groups;
    for (const gate::Block &block : gate.blocks) {
        const bool isOfPlan = block.address.isEmpty() || block.id == "check"_L1;
        const model::ItemRef item = isOfPlan ? model::ItemRef() : itemAt(block.address, gate.root);
        // The reasons for the whole plan keep their place among the others.
        const auto from = isOfPlan && !groups.isEmpty() ? groups.end() - 1 : groups.begin();
        const auto known =
            std::find_if(from, groups.end(), [&item](const auto &one) { return one.first == item; });
        (known == groups.end() ? groups.emplace_back(item, QList<gate::Block>()) : *known)
            .second.append(block);
    }
    QList<RunBlock> blocks;
    for (const auto &[item, reasons] : std::as_const(groups)) {
        events::Gate part = gate;
        part.blocks = reasons;
        part.changes.removeIf(
            [&](const events::Change &one) { return itemAt(one.address, gate.root) != item; });
        blocks.emplace_back(blockOf(part)).item = item;
    }
    return blocks;
}

RunBlock GateReview::blockOf(const events::Gate &gate) const
{
    RunBlock shown{gate.verdict == gate::Outcome::Refused
                       ? tr("The gate blocked the plan of %1").arg(gate.root)
                       : tr("The gate could not evaluate the plan of %1").arg(gate.root),
                   gate::messagesOf(gate.blocks)};

    shown.root = gate.root;
    const bool isProject = m_kind == events::RunKind::Project;
    if (isProject)
        shown.heading = gate.verdict == gate::Outcome::Refused ? tr("Why it is blocked")
                                                               : tr("The gate could not evaluate the plan");
    for (const events::Change &change : gate.changes)
        shown.advice.append(adviceFor(change, itemAt(change.address, gate.root)));
    QSet<QString> offered;
    QSet<QString> destroyed;
    for (const gate::Block &block : gate.blocks) {
        shown.rules.append(block.id);
        // A project has no option that allows a destroy, so allowing its consequences would not help.
        if (isProject && block.id == "destroy"_L1)
            destroyed.insert(block.address);
        else if (destroyed.contains(block.address))
            continue;
        shown.advice.append(adviceFor(block));
        if (const Remedy pull{Remedies::getChanges()};
            block.id == "behind"_L1 && !shown.remedies.contains(pull))
            shown.remedies.prepend(pull);
        const model::ItemRef item =
            block.id == "check"_L1
                ? model::ItemRef{{}, isProject ? block.address.section(u'.', -1) : block.address}
                : itemAt(block.address, gate.root);
        const auto change = std::ranges::find(gate.changes, block.address, &events::Change::address);
        if (isProject)
            shown.sentences.append(
                GateText::cause(block, change == gate.changes.end() ? events::Change() : *change, item));
        else if (m_kind == events::RunKind::Bootstrap)
            shown.sentences.append(block.advice.sentenceOr(block.message));
        for (const gate::Remedy &one : block.advice.remedies) {
            Remedy remedy = remedyFor(one, block, item);
            if (one.kind == gate::Remedy::Kind::EditItem && change != gate.changes.end())
                remedy.attributes = change->replacePaths;
            const QString key = remedy.title + remedy.arguments.join(u' ');
            if (one.kind != gate::Remedy::Kind::Move && !offered.contains(key))
                shown.remedies.append(remedy);
            else if (one.kind == gate::Remedy::Kind::Move && m_kind == events::RunKind::Stateless)
                shown.remedies.append(
                    {Remedies::retag(block.arguments[u"from"_s], block.arguments[u"to"_s])});
            offered.insert(key);
        }
    }
    shown.advice.removeDuplicates();
    shown.sentences.removeDuplicates();
    shown.advice.removeAll(QString());
    return shown;
}

// The gate's explanations are about a project's YAML.
QString GateReview::adviceFor(const events::Change &change, const model::ItemRef &item) const
{
    if (m_kind != events::RunKind::Project)
        return {};
    if (change.sanction != gate::Sanction::Refused || item.kind != "storages"_L1 || !holdsData(change) ||
        change.replacePaths.isEmpty())
        return change.explanation;
    // The gate's own explanation also lists allow rules, none of which can let this replacement pass.
    return GateText::cause({u"destroy"_s, {}}, change, item);
}

QString GateReview::adviceFor(const gate::Block &block)
{
    if (std::ranges::contains(block.advice.remedies, gate::Remedy::Kind::Move, &gate::Remedy::kind))
        return tr("If you renamed it, run: `cs-image-system stateless mv %1 %2`")
            .arg(shellQuote(block.arguments[u"from"_s]), shellQuote(block.arguments[u"to"_s]));
    if (block.id == "not-evaluated"_L1)
        return tr("Remove it from the root module, or use a version that supports it. This block cannot be "
                  "overridden.");
    if (block.id == "stale-plan"_L1)
        return tr("The plan step failed, or the root module changed afterwards. Run again.");
    return {};
}

Remedy GateReview::remedyFor(const gate::Remedy &remedy, const gate::Block &block, const model::ItemRef &item)
{
    using enum gate::Remedy::Kind;
    const auto titled = [&](const QString &title) {
        Remedy shown{remedy, item};
        shown.title = title;
        return shown;
    };
    switch (remedy.kind) {
    case AllowChange:
        if (item.kind.isEmpty() && block.id != "check"_L1)
            return titled(tr("Allow this change (%1)").arg(block.arguments[u"allow"_s]));
        return titled(tr("Allow this change: %1 (%2)").arg(item.name, block.arguments[u"allow"_s]));
    case AllowDestroy:
        return titled(tr("Allow destroying %1").arg(item.name));
    case Ignore:
        return titled(tr("Leave %1 to someone else").arg(item.name));
    case Adopt:
        return titled(tr("Adopt %1 as %2").arg(block.arguments[u"id"_s], item.name));
    case ReplaceInstance:
        return titled(tr("Replace instance %1…").arg(item.name));
    case EditItem:
        return titled(tr("Edit %1").arg(item.name));
    case ConfirmUnmount:
        return unmountRemedy(block.arguments[u"instance"_s], block.arguments[u"storage"_s]);
    case Bootstrap:
    case Command:
    case Move:
    case RunAgain:
        break;
    }
    return titled(remedy.title);
}

Remedy GateReview::unmountRemedy(const QString &instance, const QString &storage)
{
    return {{gate::Remedy::Kind::ConfirmUnmount,
             {},
             tr("Confirm that %1 is unmounted from %2…").arg(storage, instance)},
            {u"instances"_s, instance},
            storage};
}

} // namespace csis::runreview
