// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/changerows.h"

#include "core/aws/accountsettings.h"
#include "core/base/remedies.h"
#include "core/pending/changetext.h"
#include "core/runreview/approval.h"
#include "core/runreview/gatetext.h"
#include "core/runreview/reviewtext.h"
#include "core/runreview/unlistedchanges.h"

#include <algorithm>
#include <array>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

using pending::ChangeLine;
using pending::ChangeText;
using pending::RowText;

// Whether it is a policy or a setting of a role or a bucket that `bootstrap` manages.
bool isAccountPart(const ResourceChange &resource)
{
    return (resource.type.startsWith("aws_iam_"_L1) && resource.type != "aws_iam_role"_L1) ||
           resource.type.startsWith("aws_s3_bucket_"_L1);
}

void mergePass(ItemChanges &whole, const ItemChanges &pass)
{
    // An update in one pass says less than any other action in another.
    if (whole.action == ReviewAction::Update || pass.action < std::min(whole.action, ReviewAction::Update))
        whole.action = pass.action;
    whole.resources += pass.resources;
    whole.effects += pass.effects;
    whole.findings += pass.findings;
    whole.isTeardown |= pass.isTeardown;
    whole.applied &= pass.applied;
    whole.blocked |= pass.blocked;
    whole.isAdopted |= pass.isAdopted;
    whole.destroysData |= pass.destroysData;
}

// Where the two disagree about the action, the plan is what would happen.
events::PendingItem asPlanned(events::PendingItem pending, const ItemChanges &planned, const Review &review)
{
    using enum events::PendingItem::Action;
    const bool archives = RowText::verbOf(pending) == pending::Verb::Archive;
    pending.kind = planned.item.kind;
    if (planned.action <= ReviewAction::Replace && planned.destroysData && !archives) {
        // The side effects of a blocked plan are never listed.
        const auto gate = std::ranges::find(review.gates, planned.root, &events::Gate::root);
        if (gate == review.gates.end() || gate->passed() || !pending.isDeleted())
            pending.keepsSnapshot = planned.effects.contains(events::EffectKind::Snapshot);
        pending.action = planned.action == ReviewAction::Destroy ? Destroy : Replace;
    } else if (pending.name.isEmpty() && planned.action == ReviewAction::Forget) {
        pending.action = Forget;
    } else if (pending.action == Replace && planned.action == ReviewAction::Create &&
               pending.kind == "instances"_L1) {
        pending.action = Create; // the old one is gone, so there is no snapshot to promise
        pending.settings.clear();
    }
    return pending;
}

// Whether the value came from AWS, and is one that the item's entry can have.
bool hasDrifted(const Review &review, const ResourceChange &resource, const SettingChange &change)
{
    const auto drift = std::ranges::find(review.drift, resource.address, &ResourceDrift::address);
    return drift != review.drift.end() && holdsData({.type = resource.type}) &&
           std::ranges::any_of(drift->attributes, [&](const gate::Attribute &one) {
               return !one.sensitive && keyOfAttribute(resource, one.path) == change.key;
           });
}

// The side effects that do not follow from the row's verb or settings.
QList<ChangeLine> effectLines(const Review &review, const model::ItemRef &item)
{
    using enum events::EffectKind;
    QList<ChangeLine> lines;
    for (const events::Gate &gate : review.gates) {
        for (const events::SideEffect &effect : gate.sideEffects) {
            if ((effect.kind == Empty || effect.kind == DeleteSnapshot || effect.kind >= DeleteLeftover) &&
                effect.item == item)
                lines.append({effect.text,
                              effect.destroysData ? ChangeLine::Weight::Loss : ChangeLine::Weight::Routine});
        }
    }
    return lines;
}

// What the plan of an account does beyond its keys, such as the repair of a role.
QList<ChangeLine> accountLines(const ItemChanges &planned, const events::PendingItem &listed)
{
    QMap<QString, ReviewAction> actions;
    for (const ResourceChange &resource : planned.resources) {
        if (unlistedChanges({.resources = {resource}}, listed).isEmpty())
            continue;
        const QString title = ReviewText::accountPart(resource);
        actions[title] =
            isAccountPart(resource) ? actions.value(title, ReviewAction::Update) : resource.action;
    }
    QList<ChangeLine> lines;
    for (const auto &[title, action] : actions.asKeyValueRange())
        lines.append({u"%1: %2"_s.arg(title, RowText::word(verbOfAction(action)))});
    return lines;
}

} // namespace

pending::Verb verbOfAction(ReviewAction action)
{
    using enum pending::Verb;
    constexpr std::array verbs{Delete, Replace, StopManaging, Update, Create, Import, Rename};
    return verbs.at(std::size_t(action));
}

void ChangeRows::addTo(Review &review, const events::Forecast &forecast)
{
    ChangeRows rows(review);
    rows.collect(forecast);
    review.commonChanges = rows.m_common.all();
    for (const model::ItemRef &item : std::as_const(rows.m_order))
        review.rows.append(rows.rowOf(item, rows.m_subjects[item]));
    for (const ItemChanges &one : std::as_const(review.items)) {
        if (rows.isIncidental(one) && !rows.m_subjects.contains(one.item))
            review.incidentalRows.append(rows.rowOf(one.item, {.planned = one}));
    }
}

Review ChangeRows::ofPending(const QList<events::PendingItem> &items)
{
    Review review;
    addTo(review, {items});
    return review;
}

// True for shared resources that only come and go with the items of their root module, or that change as
// the rows of those items say.
bool ChangeRows::isIncidental(const ItemChanges &shared) const
{
    using enum ReviewAction;
    const auto follows = [&](const ResourceChange &resource) {
        return (resource.action == Create || resource.action == Destroy) &&
               std::ranges::any_of(m_review.items, [&](const ItemChanges &one) {
                   return one.root == shared.root && !one.item.kind.isEmpty() &&
                          one.action == resource.action;
               });
    };
    if (!shared.item.kind.isEmpty() || shared.blocked || !shared.effects.isEmpty())
        return false;
    if (!shared.isExposed && std::ranges::all_of(shared.resources, follows))
        return true;
    const bool hasListedItem = std::ranges::any_of(m_forecast, [&](const events::PendingItem &one) {
        return one.root == shared.root && pending::isApplicable(one);
    });
    return hasListedItem && shared.action == Update && !m_subjects.contains(shared.item) &&
           (m_review.loading || isExpected(m_forecast, shared));
}

ChangeRows::Subject &ChangeRows::subjectOf(const model::ItemRef &item)
{
    if (!m_subjects.contains(item))
        m_order.append(item);
    return m_subjects[item];
}

void ChangeRows::collect(const events::Forecast &forecast)
{
    for (const events::PendingItem &one : forecast.items) {
        subjectOf(one.ref()).pending = one;
        for (const QString &storage : one.attached)
            m_mountedOn[storage].append(one.name);
    }
    // Only what Studio knows before the run may decide the order. It cannot tell a restore from a creation,
    // or whether a new account lacks anything.
    std::ranges::stable_sort(m_order, {}, [this](const model::ItemRef &item) {
        return item.kind == aws::accountsKind
                   ? pending::Verb::Prepare
                   : std::min(RowText::verbOf(m_subjects[item].pending), pending::Verb::Restore);
    });
    const qsizetype listed = m_order.size();
    for (const events::PendingItem &one : forecast.drift)
        subjectOf(one.ref()) = {.pending = one};
    for (const model::ItemRef &item : std::as_const(m_order))
        m_forecast.append(m_subjects[item].pending);
    m_common = pending::CommonChanges(m_forecast);
    const bool isAccount = m_review.kind == events::RunKind::Bootstrap;
    for (ItemChanges one : std::as_const(m_review.items)) {
        const bool isPlanned = std::ranges::contains(m_review.gates, one.root, &events::Gate::root);
        if ((!isPlanned && !one.applied) || isIncidental(one))
            continue;
        if (isAccount && isAccountPart(one.resources.value(0)))
            one.action = ReviewAction::Update;
        Subject &subject =
            subjectOf(isAccount ? model::ItemRef{resourceKind, ReviewText::title(one, m_review)} : one.item);
        if (!one.applied)
            subject.outstanding += one.resources;
        std::optional<ItemChanges> &planned = subject.planned;
        if (planned && isAccount)
            planned->cost += one.cost;
        if (planned)
            mergePass(*planned, one);
        else
            planned = one;
    }
    const events::Remaining remaining = m_review.remaining.value_or(events::Remaining());
    for (const events::PendingItem &one : remaining.items) {
        m_left.insert(one.ref(), one);
        if (!m_subjects.contains(one.ref()))
            subjectOf(one.ref()) = {.pending = one, .isInRun = false};
    }
    std::sort(m_order.begin() + listed, m_order.end());
}

ChangeRow ChangeRows::rowOf(const model::ItemRef &item, const Subject &subject) const
{
    const std::optional<ItemChanges> &planned = subject.planned;
    const events::PendingItem pending =
        planned ? asPlanned(subject.pending, *planned, m_review) : subject.pending;

    ChangeRow row{.item = item,
                  .title = ReviewText::item(item, m_review.isSingleFile),
                  .verb = planned && pending.name.isEmpty() && item.kind != aws::accountsKind
                              ? verbOfAction(planned->action)
                              : RowText::verbOf(pending),
                  .lines = RowText::lines(pending, m_mountedOn.value(item.name)),
                  .cost = {.monthly = pending.monthly,
                           .addsUsage = pending.addsUsage,
                           .hasUnknown = pending.hasUnknownPrice},
                  .isApplicable = planned ||
                                  (!pending.changedInAws.isEmpty() && pending.obstacle.isEmpty()) ||
                                  pending::isApplicable(pending)};
    if (pending.action == events::PendingItem::Action::Create)
        row.description = ChangeText::creationPhrases(pending).join(u", "_s);
    for (const ChangeLine &line : std::exchange(row.lines, {}))
        (subject.isInRun && m_common.covers(item, line) ? row.commonLines : row.lines).append(line);
    for (const QString &key : pending.changedInAws) {
        if (const SettingChange *change = pending.setting(key))
            addChangeFromAws(row, *change);
        else if (pending.action == events::PendingItem::Action::Update)
            row.lines.append({tr("AWS has the new `%1` already.").arg(key)});
    }
    if (planned && (!m_review.loading || planned->applied)) {
        row.cost = planned->cost;
        addUnlisted(row, subject);
    }
    addFacts(row, subject);
    addOutcome(row, subject);
    return row;
}

void ChangeRows::addFacts(ChangeRow &row, const Subject &subject) const
{
    using enum ReviewAction;
    constexpr std::array forecastActions{Update, Create, Replace, Destroy, Forget};
    const auto &[pending, planned, outstanding, isInRun] = subject;
    row.root = planned ? planned->root : pending.root;
    row.action = planned ? planned->action : forecastActions.at(std::size_t(pending.action));
    row.outstanding = outstanding;

    // No plan shows a policy such as `protect`, or a change that no apply makes.
    row.isPlanned =
        planned || row.root.isEmpty() || std::ranges::contains(m_review.gates, row.root, &events::Gate::root);
    row.isInRun = isInRun && (planned || !row.isPlanned || row.action == Update);
    row.isApplied = planned ? planned->applied : m_review.remaining && !m_left.contains(row.item);
    if (!planned || row.item.kind.isEmpty())
        return;
    row.exceedsList = (planned->action != Update && pending.name.isEmpty()) ||
                      ((planned->action == Update || row.item.kind == aws::accountsKind) &&
                       !unlistedChanges(*planned, pending).isEmpty());
}

void ChangeRows::addChangeFromAws(ChangeRow &row, const SettingChange &change)
{
    const bool isTag = change.key.startsWith("tags."_L1);
    // In the YAML, a brace could begin a template. A quote marks the text "none".
    static const QRegularExpression special(uR"([{"]|ENC\[)"_s);
    const bool canKeep =
        change.before != hiddenValue && change.before != unsetValue && !change.before.contains(special);
    if (isTag || !canKeep)
        row.lines.append({(canKeep ? tr("Someone changed %1 in AWS. To keep it, add it to `tags`.")
                                   : tr("Someone changed %1 in AWS."))
                              .arg(change.key)});
    else
        row.lines.append(
            {tr("Someone changed that in AWS. To keep it, write `%1: %2`.").arg(change.key, change.before)});
    if (!canKeep)
        return;

    row.remedies.append(
        {{Remedy::Kind::EditItem, {}, tr("Keep %1: %2").arg(change.key, change.before)},
         row.item,
         {},
         isTag ? QStringList{u"tags"_s, change.key.section(u'.', 1)} : QStringList{change.key},
         change.before});
}

QStringList ChangeRows::partLines(const ResourceChange &change)
{
    QStringList lines;
    if (change.action == ReviewAction::Update) {
        for (const QString &port : change.ports.closed)
            lines.append(RowText::closesPort(port));
        for (const QString &port : change.ports.opened)
            lines.append(tr("opens port %1").arg(port));
    }
    const std::array byAction{tr("deletes %1"), tr("replaces %1"), tr("stops managing %1"), tr("updates %1"),
                              tr("creates %1"), tr("imports %1"),  tr("renames %1")};
    return lines.isEmpty() ? QStringList{byAction.at(std::size_t(change.action))
                                             .arg(GateText::part(change.type, change.address))}
                           : lines;
}

// Returns false for a change that has no short form.
bool ChangeRows::addUnlistedSetting(ChangeRow &row, const ResourceChange &resource,
                                    SettingChange change) const
{
    constexpr qsizetype longest = 60;
    const bool isKey = std::ranges::any_of(resource.attributes, [&](const gate::Attribute &one) {
        return keyOfAttribute(resource, one.path) == change.key;
    });
    if (change.key.startsWith("tags.csis_"_L1) || resource.type == "aws_security_group"_L1 ||
        std::max(change.before.size(), change.after.size()) > longest)
        return false;
    if (!isKey && !change.key.startsWith("tags."_L1)) {
        // The key is the resource's type and name, followed by the attribute.
        change.key = change.key.section(u'.', 2);
        change.owner = GateText::part(resource.type, resource.address);
        if (resource.action != ReviewAction::Update || change.key.isEmpty())
            return false;
    }
    if (!isKey && std::ranges::contains(resource.attributes, u"root_block_device[0]."_s.append(change.key),
                                        &gate::Attribute::path))
        change.owner = tr("its root volume");
    if (const ChangeLine line = RowText::line(change); !row.lines.contains(line))
        row.lines.append(line);
    if (isKey && hasDrifted(m_review, resource, change))
        addChangeFromAws(row, change);
    return true;
}

void ChangeRows::addUnlisted(ChangeRow &row, const Subject &subject) const
{
    const ItemChanges &planned = *subject.planned;
    const auto add = [&row](const ChangeLine &line) {
        if (!row.lines.contains(line))
            row.lines.append(line);
    };
    if (row.item.kind == aws::accountsKind)
        std::ranges::for_each(accountLines(planned, subject.pending), add);
    const bool isItem = !row.item.kind.isEmpty() && row.item.kind != resourceKind;
    for (const ResourceChange &resource :
         (planned.action == ReviewAction::Update && row.item.kind != aws::accountsKind) ||
                 row.item.kind.isEmpty()
             ? planned.resources
             : QList<ResourceChange>()) {
        const QList<SettingChange> unlisted =
            isItem ? unlistedChanges({.resources = {resource}}, subject.pending) : QList<SettingChange>();
        bool isDescribed = isItem;
        for (const SettingChange &change : unlisted)
            isDescribed &= addUnlistedSetting(row, resource, change);
        for (const QString &text : isDescribed ? QStringList() : partLines(resource))
            add({text});
    }
    if (planned.action == ReviewAction::Replace && !planned.destroysData && isItem)
        add({tr("An earlier run ended while creating it, and it was never used.")});
    std::ranges::for_each(effectLines(m_review, row.item), add);
    if (planned.isAdopted)
        add({tr("What already exists in AWS is adopted.")});
    for (const events::Change &change : planned.findings) {
        for (const gate::Loss &loss : change.losses) {
            // The row of a replacement already says what it loses.
            if ((planned.action == ReviewAction::Replace || planned.isTeardown) &&
                loss.lossClass == gate::LossClass::Loss)
                continue;
            if (loss.lossClass >= gate::LossClass::Exposure && loss.rule != "import"_L1 &&
                loss.rule != "forget"_L1 && !isImpliedExposure(loss.rule, subject.pending))
                add({GateText::consequenceSentence(loss), loss.lossClass == gate::LossClass::Loss
                                                              ? ChangeLine::Weight::Loss
                                                              : ChangeLine::Weight::Irreversible});
        }
    }
    if (planned.destroysData && row.weight() == ChangeLine::Weight::Routine &&
        row.verb != pending::Verb::Move)
        add({tr("This change destroys data."), ChangeLine::Weight::Loss});
}

ChangeRow::State ChangeRows::stateOf(const ChangeRow &row, const Subject &subject) const
{
    using enum ChangeRow::State;
    using Status = Review::Status;
    const std::optional<ItemChanges> &planned = subject.planned;
    const Status status = m_review.status;
    const bool hasBegun = planned && (planned->applied ||
                                      std::ranges::any_of(planned->resources, [](const ResourceChange &one) {
                                          return one.progress.has_value();
                                      }));
    const bool isFinished =
        planned &&
        (planned->applied || (hasBegun && planned->finishedResources() == planned->resources.size()));
    if (const auto block = std::ranges::find(m_review.blocks, row.item, &RunBlock::item);
        block != m_review.blocks.end())
        return block->isFailure() ? Failed : Blocked;
    if (planned && planned->blocked)
        return Blocked;
    const bool hasSucceeded = status == Status::Applied || status == Status::NoChanges;
    if (m_left.contains(row.item) || !row.isApplicable)
        return hasBegun || hasSucceeded || !row.isApplicable ? Left : NotApplied;
    // Only the comparison after the apply knows what has happened inside an instance.
    const bool hasCompared = m_review.remaining || hasSucceeded;
    const bool hasNothingInside = row.item.kind != "instances"_L1 ||
                                  (status > Status::Applying && subject.pending.updates.isEmpty() &&
                                   (!subject.pending.isEphemeral || (planned && planned->isTeardown)));
    if (planned ? isFinished && (hasCompared || (planned->applied && hasNothingInside))
                : hasCompared && (hasSucceeded || subject.pending.changedInAws.isEmpty()) &&
                      m_review.status != Status::Cancelled)
        return Done;
    if (status > Status::Applying && status != Status::Planned)
        return hasBegun ? Left : NotApplied;
    if (hasBegun)
        return Running;
    return planned || std::ranges::contains(m_review.gates, subject.pending.root, &events::Gate::root)
               ? Planned
               : Waiting;
}

QString ChangeRows::statusOf(const ChangeRow &row, const Subject &subject) const
{
    using enum ChangeRow::State;
    switch (row.state) {
    case Waiting:
        return m_review.status <= Review::Status::Running ? tr("Planning…") : QString();
    case Planned:
        return tr("Planned");
    case Done:
        return tr("Done");
    case Blocked:
        return tr("Blocked");
    case Failed:
        return tr("Failed");
    case NotApplied:
        return tr("Not applied");
    case Left:
        return tr("Not finished");
    case Running:
        break;
    }
    for (const ResourceChange &one : subject.planned->resources) {
        if (one.progress && one.progress->state != events::ResourceProgress::State::Done)
            return ReviewText::progress(*one.progress);
    }
    return tr("Finishing…");
}

void ChangeRows::addBlocks(ChangeRow &row) const
{
    QStringList sentences;
    for (const RunBlock &block : std::as_const(m_review.blocks)) {
        if (block.item != row.item)
            continue;
        if (block.isFailure())
            sentences.append(block.heading + u'.');
        sentences += block.sentences;
        for (const Remedy &remedy : block.remedies) {
            if (!row.remedies.contains(remedy))
                row.remedies.append(remedy);
        }
    }
    sentences.removeDuplicates();
    row.advice = sentences.join(u' ');
}

// Offers to revert the settings that no apply can change, or else a row's only setting.
void ChangeRows::addReverts(ChangeRow &row, const events::PendingItem &pending)
{
    QList<Remedy> reverts;
    for (const SettingChange &change : pending.settings) {
        const bool isCause = !change.obstacle.isEmpty() || change.consequence == Consequence::Replacement ||
                             pending.settings.size() == 1;
        if (isCause && !change.before.isEmpty() && change.before != hiddenValue &&
            !pending.changedInAws.contains(change.key))
            reverts.append({{Remedy::Kind::EditItem, {}, tr("Revert %1").arg(ChangeText::key(change))},
                            row.item,
                            {},
                            {change.key},
                            {},
                            change});
    }
    row.remedies = reverts + row.remedies;
}

void ChangeRows::addOutcome(ChangeRow &row, const Subject &subject) const
{
    using enum ChangeRow::State;
    row.state = stateOf(row, subject);
    row.status = statusOf(row, subject);
    if (row.state == Planned && m_review.activity.contains(row.item)) {
        row.state = Running;
        row.status = m_review.activity[row.item];
    }
    if (row.state == Done || row.state == Running)
        row.remedies.clear();
    if (const auto found = std::ranges::find(m_review.resources, row.item, &DeployedResource::item);
        found != m_review.resources.end() && row.state == Done)
        row.result = found->address.isEmpty() ? found->id : u"%1 · %2"_s.arg(found->id, found->address);
    if (row.state == Done && row.verb == pending::Verb::Create && !row.result.isEmpty() &&
        row.item.kind == "instances"_L1 && !m_review.sandbox)
        row.remedies.append({Remedies::connect(row.item.name), row.item});
    if (row.state == Failed || row.state == Blocked) {
        addBlocks(row);
        if (row.state == Blocked)
            addReverts(row, subject.pending);
        return;
    }
    // The result of a run that tried nothing is the same for every row.
    if (row.state == Done || (m_review.status == Review::Status::Blocked && m_review.gates.isEmpty()))
        return;
    // A note explains why the account is left as it is.
    if (row.item.kind == aws::accountsKind &&
        std::ranges::contains(m_review.notices, row.item, &events::Note::item))
        return;
    const Advice advice =
        RowText::advice(row.state == NotApplied ? subject.pending : m_left.value(row.item, subject.pending));
    row.advice = advice.sentence;
    for (const csis::Remedy &remedy : advice.remedies)
        row.remedies.append({remedy, row.item});
    if (!row.advice.isEmpty() && !row.isApplicable)
        addReverts(row, subject.pending);
}

} // namespace csis::runreview
