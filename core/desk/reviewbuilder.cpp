// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/desk/reviewbuilder.h"

#include "core/base/names.h"
#include "core/desk/gatejson.h"

#include <QDateTime>
#include <QJsonValue>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::desk {

namespace {

constexpr qsizetype errorOutputLimit = 2000;
constexpr int gateBlockedExitCode = 3;

std::optional<ReviewAction> reviewActionOf(const QJsonValue &change)
{
    const QStringList actions = jsonStrings(change["actions"_L1]);
    if (actions.contains("delete"_L1))
        return actions.contains("create"_L1) ? ReviewAction::Replace : ReviewAction::Destroy;
    if (actions.contains("forget"_L1))
        return ReviewAction::Forget;
    if (actions.contains("create"_L1))
        return ReviewAction::Create;
    if (actions.contains("update"_L1))
        return ReviewAction::Update;
    if (change["imported"_L1].toBool())
        return ReviewAction::Import;
    if (!change["previousAddress"_L1].toString().isEmpty())
        return ReviewAction::Move;
    return std::nullopt;
}

// The resource that is the storage or instance itself, unlike an attachment or a policy.
bool holdsData(const QJsonValue &change)
{
    static const QStringList types{u"aws_ebs_volume"_s, u"aws_efs_file_system"_s, u"aws_s3_bucket"_s,
                                   u"aws_instance"_s};
    return types.contains(change["type"_L1].toString());
}

bool needsAllowRule(const QJsonValue &loss)
{
    return (loss["class"_L1] == "loss"_L1 || loss["class"_L1] == "exposure"_L1) &&
           loss["sanctionedBy"_L1].toString().isEmpty();
}

void addConsequences(ItemChanges &item, const QJsonValue &change, ReviewAction action)
{
    item.blocked |= change["sanction"_L1] == "refused"_L1;
    item.destroysData |= action <= ReviewAction::Replace && holdsData(change);
    if (const QString reason = change["declaredBy"_L1].toString(); !reason.isEmpty())
        item.notes.append(ReviewBuilder::tr("Allowed by the gate: %1").arg(reason));
    if (const QString from = change["previousAddress"_L1].toString(); !from.isEmpty())
        item.notes.append(ReviewBuilder::tr("Moved from %1").arg(from));
    for (const QJsonValue loss : change["losses"_L1].toArray()) {
        item.blocked |= needsAllowRule(loss);
        item.destroysData |= loss["class"_L1] == "loss"_L1;
        // An outage rule compares old and new values, which says little about a resource that is re-created.
        if (action != ReviewAction::Replace || loss["class"_L1] != "outage"_L1)
            item.notes.append(ReviewBuilder::tr("Consequence: %1").arg(loss["text"_L1].toString()));
    }
}

QString adviceFor(const QJsonValue &change, const model::ItemRef &item)
{
    const QStringList causes = jsonStrings(change["replacePaths"_L1]);
    if (change["sanction"_L1] != "refused"_L1 || item.kind != "storages"_L1 || !holdsData(change) ||
        causes.isEmpty())
        return change["explanation"_L1].toString();
    // The gate's own explanation also lists allow rules, none of which can let this replacement pass.
    return ReviewBuilder::tr("AWS cannot change `%1` in place, so storage %2 would be re-created empty. "
                             "Revert the edit, or declare a new storage and copy the data to it.")
        .arg(causes.join(u", "_s), item.name);
}

Remedy allowRemedy(const QString &name, const QString &address, const QString &rule)
{
    return {Remedy::Kind::RunAgain,
            ReviewBuilder::tr("Allow this change: %1 (%2)").arg(name, rule),
            {u"--allow-change"_s, address + u'=' + rule}};
}

QString withoutColours(QString text)
{
    static const QRegularExpression decoration(u"\\x1b\\[[0-9;]*m|[╷│╵]"_s);
    return text.remove(decoration).trimmed();
}

} // namespace

bool ReviewBuilder::addEvent(const QJsonObject &event)
{
    const QString type = event["event"_L1].toString();
    if (type == "output"_L1) {
        if (event["stream"_L1] == "stderr"_L1) {
            QString &tail = m_errorOutput[event["step"_L1].toString()];
            tail = (tail + event["text"_L1].toString()).right(errorOutputLimit);
        }
        return false;
    }
    if (type == "step-finished"_L1)
        return finishStep(event);
    if (type == "run-started"_L1) {
        m_started = event;
    } else if (type == "run-finished"_L1) {
        m_finished = event;
    } else if (type == "target"_L1) {
        for (const QJsonValue account : event["accounts"_L1].toArray())
            m_accounts.append(account["account"_L1].toString());
        m_accounts.removeAll(QString());
        m_accounts.removeDuplicates();
    } else if (type == "plan-of-run"_L1) {
        for (const QJsonValue step : event["steps"_L1].toArray()) {
            m_steps.insert(step["id"_L1].toString(), step.toObject());
            if (const QString root = step["root"_L1].toString(); !root.isEmpty() && !m_roots.contains(root))
                m_roots.insert(root, {});
        }
    } else if (type == "diagnostic"_L1 && event["severity"_L1] == "error"_L1) {
        m_validationErrors.append(event["message"_L1].toString());
    } else if (type == "blocked"_L1) {
        RunBlock block{tr("This run needs a decision"), {event["message"_L1].toString()}};
        for (const QJsonValue remedy : event["remedies"_L1].toArray())
            block.remedies.append(
                {Remedy::Kind::RunAgain, remedy["title"_L1].toString(), jsonStrings(remedy["arguments"_L1])});
        m_blocks.append(block);
    } else {
        return event.contains("root"_L1) && addRootEvent(type, event);
    }
    return true;
}

bool ReviewBuilder::addRootEvent(const QString &type, const QJsonObject &event)
{
    RootModule &root = m_roots[event["root"_L1].toString()];
    if (type == "plan"_L1) {
        root = {};
        root.plan = event;
    } else if (type == "gate"_L1) {
        root.gate = event;
    } else if (type == "waiting"_L1) {
        root.waitsFor = jsonStrings(event["producers"_L1]);
    } else if (type == "ask"_L1) {
        root.asked = true;
        root.plan.insert("digest"_L1, event["digest"_L1]);
    } else if (type == "answer"_L1) {
        root.asked = false;
        root.answer = event["answer"_L1].toString();
    } else if (type == "resources"_L1) {
        root.resources = event["resources"_L1].toArray();
    } else {
        return false;
    }
    return true;
}

bool ReviewBuilder::finishStep(const QJsonObject &event)
{
    const QJsonObject step = m_steps.value(event["step"_L1].toString());
    const QString output = m_errorOutput.take(event["step"_L1].toString());
    const QString title = step["title"_L1].toString();
    const QString root = step["root"_L1].toString();
    const int exitCode = event["exit"_L1].toInt();
    if (event.contains("skipped"_L1) || step["command"_L1].toString().isEmpty() ||
        exitCode == gateBlockedExitCode)
        return false;
    if (exitCode == 0) {
        if (title != "apply"_L1)
            return false;
        m_roots[root].applied = true;
        return true;
    }
    RunBlock block{tr("Step “%1” of %2 failed with exit code %3").arg(title, root).arg(exitCode),
                   {event["reason"_L1].toString(), withoutColours(output)}};
    block.reasons.removeAll(QString());
    static const QRegularExpression unmount(u"^unmount (\\S+) on (\\S+)$"_s);
    if (const auto match = unmount.match(title); match.hasMatch())
        block.remedies.append(unmountRemedy(match.captured(2), match.captured(1)));
    m_failures.append(block);
    return true;
}

Remedy ReviewBuilder::unmountRemedy(const QString &instance, const QString &storage)
{
    return {Remedy::Kind::ConfirmUnmount,
            tr("Confirm that %1 is unmounted from %2…").arg(storage, instance),
            {},
            {u"instances"_s, instance},
            storage};
}

void ReviewBuilder::setPlanDetails(const QString &root, const PlanDetails &details)
{
    m_roots[root].details = details;
}

void ReviewBuilder::addName(const QString &kind, const QString &name)
{
    m_names.insert({kind, hclLabel(name)}, name);
}

void ReviewBuilder::addNames(const config::Configuration &configuration, const meta::MetaState &state)
{
    for (const QString &name : state.storageState.keys())
        addName(u"storages"_s, name);
    for (const QString &name : state.launchParams.keys() + state.instanceState.keys())
        addName(u"instances"_s, name);
    for (const model::Storage &storage : configuration.storages)
        addName(storage.kind, storage.name);
    for (const model::Instance &instance : configuration.instances)
        addName(instance.kind, instance.name);
}

void ReviewBuilder::processEnded(bool stoppedByUser, const QString &errorOutput)
{
    if (!m_finished.isEmpty())
        return;
    m_finished = {{u"verdict"_s, stoppedByUser ? u"stopped"_s : u"failed"_s},
                  {u"exit"_s, 1},
                  {u"error"_s, errorOutput.isEmpty() ? tr("The process exited without reporting a result.")
                                                     : errorOutput.right(errorOutputLimit).trimmed()}};
}

QMap<QString, QString> ReviewBuilder::planFiles() const
{
    QMap<QString, QString> files;
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        if (const QString path = root.plan["path"_L1].toString(); !path.isEmpty())
            files.insert(name, path);
    }
    return files;
}

bool ReviewBuilder::isRealDrift(const QString &root, const QString &address) const
{
    const RootModule module = m_roots.value(root);
    if (!module.details)
        return module.plan["path"_L1].toString().isEmpty(); // otherwise wait for the plan
    const auto drift = module.details->drift.constFind(address);
    return drift == module.details->drift.cend() || !drift->isEmpty();
}

model::ItemRef ReviewBuilder::itemAt(const QString &address, const QString &root) const
{
    static const QRegularExpression module(u"^module\\.(storage|instance)_([^.\\[]+)"_s);
    const auto match = module.match(address);
    if (!match.hasMatch())
        return {{}, root};
    const model::ItemRef label{match.captured(1) + u's', match.captured(2)};
    return {label.kind, m_names.value(label, label.name)};
}

QList<ItemChanges> ReviewBuilder::itemsOf(const QString &name, const RootModule &root) const
{
    QMap<model::ItemRef, ItemChanges> items;
    QHash<model::ItemRef, ReviewAction> mainActions;
    for (const QJsonValue change : root.gate["changes"_L1].toArray()) {
        const auto action = reviewActionOf(change);
        if (!action)
            continue;
        const QString address = change["address"_L1].toString();
        const model::ItemRef ref = itemAt(address, name);
        ItemChanges &item = items[ref];
        item.resources.append(
            {address, *action,
             root.details ? root.details->changes.value(address) : QList<gate::Attribute>()});
        if (holdsData(change) || ref.kind.isEmpty())
            mainActions.insert(ref, std::min(*action, mainActions.value(ref, *action)));
        addConsequences(item, change, *action);
    }
    for (const QJsonValue effect : root.gate["sideEffects"_L1].toArray()) {
        const QString owner = effect["item"_L1].toString();
        const auto known = std::find_if(items.keyBegin(), items.keyEnd(), [&](const model::ItemRef &ref) {
            return hclLabel(ref.name) == hclLabel(owner);
        });
        const QString kind = effect["kind"_L1] == "stop"_L1 ? u"instances"_s : u"storages"_s;
        ItemChanges &item = items[known == items.keyEnd() ? model::ItemRef{kind, owner} : *known];
        item.notes.append(tr("Side effect: %1").arg(effect["text"_L1].toString()));
        item.destroysData |= effect["destroysData"_L1].toBool();
    }
    for (auto [ref, item] : items.asKeyValueRange()) {
        item.item = ref;
        item.root = name;
        item.applied = root.applied;
        item.action = mainActions.value(ref, ReviewAction::Update);
        item.notes.removeDuplicates();
        std::ranges::stable_sort(item.resources, {}, &ResourceChange::action);
    }
    return items.values();
}

RunBlock ReviewBuilder::gateBlock(const QString &name, const RootModule &root) const
{
    RunBlock block{root.gate["verdict"_L1] == "refused"_L1
                       ? tr("The gate blocked the plan of %1").arg(name)
                       : tr("The gate could not evaluate the plan of %1").arg(name),
                   jsonStrings(root.gate["errors"_L1])};
    const auto offer = [&](const Remedy &remedy) {
        if (!block.remedies.contains(remedy))
            block.remedies.append(remedy);
    };
    for (const QJsonValue change : root.gate["changes"_L1].toArray()) {
        const QString address = change["address"_L1].toString();
        const model::ItemRef item = itemAt(address, name);
        if (const QString advice = adviceFor(change, item); !advice.isEmpty())
            block.advice.append(advice);
        if (change["sanction"_L1] == "refused"_L1) {
            if (change["type"_L1] == "aws_instance"_L1 && reviewActionOf(change) == ReviewAction::Replace)
                offer({Remedy::Kind::ReplaceInstance, tr("Replace instance %1…").arg(item.name), {}, item});
            else if (!item.kind.isEmpty())
                offer({Remedy::Kind::ShowItem, tr("Edit %1").arg(item.name), {}, item});
            continue;
        }
        for (const QJsonValue loss : change["losses"_L1].toArray()) {
            if (needsAllowRule(loss))
                offer(allowRemedy(item.name, address, loss["rule"_L1].toString()));
        }
    }
    for (const QJsonValue check : root.gate["checks"_L1].toArray())
        offer(allowRemedy(check["address"_L1].toString(), check["address"_L1].toString(), u"check"_s));
    static const QRegularExpression lost(u"^STATE LOST: (\\S+) .*\\brecreate\\b"_s);
    static const QRegularExpression mounted(u"^DETACH NOT UNMOUNTED: ([^: ]+):(\\S+)"_s);
    for (const QString &reason : std::as_const(block.reasons)) {
        if (const auto match = lost.match(reason); match.hasMatch())
            offer(allowRemedy(itemAt(match.captured(1), name).name, match.captured(1), u"recreate"_s));
        if (const auto match = mounted.match(reason); match.hasMatch())
            offer(unmountRemedy(match.captured(1), match.captured(2)));
    }
    block.advice.removeDuplicates();
    return block;
}

void ReviewBuilder::addRoot(Review &review, const QString &name, const RootModule &root) const
{
    const QList<ItemChanges> items = itemsOf(name, root);
    review.items += items;
    review.loading |= !root.details && !root.plan["path"_L1].toString().isEmpty();
    const bool passed = root.gate["verdict"_L1] == "passed"_L1;
    if (!passed && !root.gate.isEmpty())
        review.blocks.append(gateBlock(name, root));
    if (root.asked || (passed && !items.isEmpty() && root.answer.isEmpty() && !root.applied))
        review.approvable.insert(name, root.plan["digest"_L1].toString());
    for (const QString &address : jsonStrings(root.gate["drift"_L1]["vanished"_L1]))
        review.drift.append({itemAt(address, name), address, true, {}});
    for (const QString &address : jsonStrings(root.gate["drift"_L1]["changed"_L1])) {
        if (isRealDrift(name, address))
            review.drift.append(
                {itemAt(address, name), address, false,
                 root.details ? root.details->drift.value(address) : QList<gate::Attribute>()});
    }
    for (const QJsonValue resource : root.resources)
        review.resources.append({{resource["kind"_L1].toString() + u's', resource["name"_L1].toString()},
                                 resource["id"_L1].toString(),
                                 resource["address"_L1].toString()});
}

QStringList ReviewBuilder::rootNotes(const Review &review) const
{
    if (m_started["options"_L1]["dryRun"_L1].toBool())
        return {};
    QStringList notes;
    QStringList applied;
    QStringList passed;
    QStringList unchanged;
    QStringList unplanned;
    for (const auto &[name, root] : m_roots.asKeyValueRange()) {
        if (root.gate.isEmpty())
            unplanned.append(
                root.waitsFor.isEmpty()
                    ? name
                    : tr("%1 (needs %2 to be applied first)").arg(name, root.waitsFor.join(u", "_s)));
        else if (root.applied)
            applied.append(name);
        else if (root.gate["verdict"_L1] == "passed"_L1)
            (root.gate["unchanged"_L1].toBool(!std::ranges::contains(review.items, name, &ItemChanges::root))
                 ? unchanged
                 : passed)
                .append(name);
        if (root.details && !root.details->error.isEmpty())
            notes.append(tr("Cannot show the attribute changes of %1: %2.").arg(name, root.details->error));
    }
    const auto add = [&](const QString &sentence, const QStringList &names) {
        if (!names.isEmpty())
            notes.append(sentence.arg(names.join(u", "_s)));
    };
    add(tr("Applied: %1."), applied);
    add(tr("Passed the gate: %1."), passed);
    add(tr("No changes: %1."), unchanged);
    add(m_finished.isEmpty() ? tr("Not planned yet: %1.") : tr("Not planned: %1."), unplanned);
    return notes;
}

Review::Status ReviewBuilder::statusOf(const Review &review) const
{
    using enum Review::Status;
    const auto any = [this](auto predicate) { return std::ranges::any_of(m_roots, predicate); };
    if (m_finished.isEmpty()) {
        if (any(&RootModule::asked))
            return AwaitingApproval;
        if (any([](const RootModule &root) { return root.answer == "yes"_L1 && !root.applied; }))
            return Applying;
        return m_started.isEmpty() ? None : Running;
    }
    if (m_finished["verdict"_L1] == "stopped"_L1)
        return Stopped;
    if (m_finished["verdict"_L1] == "refused"_L1 || !review.blocks.isEmpty())
        return Blocked;
    const bool declined = any([](const RootModule &root) { return root.answer == "no"_L1; });
    if (m_finished["cancelled"_L1].toBool(declined) && m_failures.isEmpty())
        return Cancelled;
    if (m_finished["exit"_L1].toInt() != 0)
        return Failed;
    if (m_started["options"_L1]["dryRun"_L1].toBool())
        return DryRunPassed;
    if (any(&RootModule::applied))
        return Applied;
    return review.items.isEmpty() && !any([](const RootModule &root) {
               return !root.gate["unchanged"_L1].toBool(!root.gate.isEmpty());
           })
               ? NoChanges
               : Planned;
}

Review ReviewBuilder::build() const
{
    Review review;
    review.run = m_started["run"_L1].toString();
    review.started = QDateTime::fromString(m_started["t"_L1].toString(), Qt::ISODateWithMs);
    review.sandbox = m_started["target"_L1]["kind"_L1] == "sandbox"_L1;
    review.accounts = m_accounts;
    review.blocks = m_blocks;
    for (const auto &[name, root] : m_roots.asKeyValueRange())
        addRoot(review, name, root);
    std::ranges::stable_sort(review.items, {}, [](const ItemChanges &item) {
        return std::tuple(item.applied, !item.blocked, !item.destroysData, item.resources.value(0).action,
                          item.item.kind.isEmpty(), item.item);
    });
    std::ranges::stable_sort(review.resources, {}, &DeployedResource::item);
    review.notes = rootNotes(review);
    review.status = statusOf(review);
    for (const ItemChanges &item : std::as_const(review.items)) {
        // While the run waits for an answer, the totals describe what Apply would do.
        if (review.status == Review::Status::AwaitingApproval && !review.approvable.contains(item.root))
            continue;
        for (const ResourceChange &resource : item.resources)
            ++review.totals[resource.action];
    }
    if (review.status != Review::Status::Stopped && m_finished["exit"_L1].toInt(1) != 0)
        review.blocks += m_failures;
    if (!m_validationErrors.isEmpty())
        review.blocks.append({tr("The configuration has errors"), m_validationErrors});
    if (review.status == Review::Status::Failed && review.blocks.isEmpty())
        review.blocks.append({tr("The run failed"), {m_finished["error"_L1].toString()}});
    return review;
}

} // namespace csis::desk
