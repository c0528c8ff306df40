// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/gatetext.h"

#include "core/deployed/resourcekind.h"
#include "core/gate/datalesstypes.h"
#include "core/pending/changetext.h"
#include "core/runreview/gatereview.h"
#include "core/runreview/reviewtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

QString namesWhere(const Review &review, const std::function<bool(const ItemChanges &)> &isWanted)
{
    QStringList names;
    for (const ItemChanges &one : review.items) {
        if (isWanted(one))
            names.append(one.item.kind.isEmpty() || review.kind == events::RunKind::Bootstrap
                             ? ReviewText::title(one, review)
                             : one.item.name);
    }
    names.removeDuplicates();
    return pending::ChangeText::names(names);
}

} // namespace

bool holdsData(const gate::Change &change)
{
    return deployed::ResourceKind::isItem(change.type);
}

QString GateText::consequence(const gate::Loss &loss)
{
    return QCoreApplication::translate("csis::gate", qUtf8Printable(loss.text));
}

QString GateText::consequenceSentence(const gate::Loss &loss)
{
    const QString clause = consequence(loss);
    return clause.left(1).toUpper() + clause.mid(1) + u'.';
}

QString GateText::part(const QString &type, const QString &address)
{
    if (type == "aws_volume_attachment"_L1)
        return tr("the attachment of %1").arg(address.section(u'"', 1, -2));
    if (gate::isPublishedProgram(address))
        return tr("the program that new instances fetch");
    if (const deployed::ResourceKind *kind = deployed::ResourceKind::of(type); kind && *kind->noun)
        return kind->name();
    // Any other provider's resource comes from a module of the user's own.
    return type.startsWith("aws_"_L1) ? type.sliced(4).replace(u'_', u' ') : address;
}

QString GateText::passed(const Review &review)
{
    const auto whole = [&](ReviewAction action) {
        return namesWhere(review, [&](const ItemChanges &one) {
            return one.action == action && (one.destroysData || one.item.kind == resourceKind);
        });
    };
    const QString deleted = whole(ReviewAction::Destroy);
    const QString replaced = whole(ReviewAction::Replace);
    const bool deletesParts = std::ranges::any_of(review.items, [](const ItemChanges &one) {
        return one.destroysData || std::ranges::any_of(one.findings, &gate::Change::destroys);
    });
    QString found = deletesParts ? tr("no instance or storage in use is deleted") : tr("nothing is deleted");
    if (!deleted.isEmpty() && !replaced.isEmpty())
        found = tr("deletes only %1 and replaces only %2, which you requested").arg(deleted, replaced);
    else if (!deleted.isEmpty())
        found = tr("deletes only %1, which you requested").arg(deleted);
    else if (!replaced.isEmpty())
        found = tr("replaces only %1, which you requested").arg(replaced);

    QStringList later;
    for (const events::PendingItem &one : review.expected.value_or(QList<events::PendingItem>()))
        later.append(one.kind.isEmpty() ? ReviewText::item(one.ref(), review.isSingleFile) : one.name);
    QStringList sentences{tr("Gate passed: %1.").arg(found)};
    const auto add = [&sentences](const QString &sentence, const QString &names) {
        if (!names.isEmpty())
            sentences.append(sentence.arg(names));
    };
    add(tr("A loss of data in %1 is allowed."), namesWhere(review, [](const ItemChanges &one) {
            return one.destroysData && one.action > ReviewAction::Replace;
        }));
    const auto exposed = [&review](bool isShared) {
        return namesWhere(review, [&](const ItemChanges &one) {
            return one.isExposed && one.item.kind.isEmpty() == isShared;
        });
    };
    add(tr("Wider access to %1 is allowed."), exposed(false));
    if (!exposed(true).isEmpty())
        sentences.append(tr("Wider access to the project's shared resources is allowed."));
    add(later.size() == 1 ? tr("It checks %1 before that changes.") : tr("It checks %1 before they change."),
        pending::ChangeText::list(later));
    if (later.isEmpty() && review.hasUnplannedRoots)
        sentences.append(tr("It checks the rest before that changes."));
    return sentences.join(u' ');
}

QString GateText::blocked(const Review &review)
{
    const auto whole = [&](ReviewAction action) {
        return namesWhere(review, [&](const ItemChanges &one) {
            return one.action == action &&
                   std::ranges::contains(one.findings, gate::Sanction::Refused, &gate::Change::sanction);
        });
    };
    if (const QString names = whole(ReviewAction::Destroy); !names.isEmpty())
        return tr("Gate blocked: the plan deletes %1, which you did not request.").arg(names);
    if (const QString names = whole(ReviewAction::Replace); !names.isEmpty())
        return tr("Gate blocked: the plan replaces %1, which you did not request.").arg(names);
    if (const QString names = namesWhere(review, &ItemChanges::blocked); !names.isEmpty())
        return tr("Gate blocked: a change of %1 needs your decision.").arg(names);
    return std::ranges::contains(review.gates, gate::Outcome::Refused, &events::Gate::verdict)
               ? tr("Gate blocked: the plan needs your decision.")
               : tr("Gate not passed: the plan could not be evaluated.");
}

QString GateText::result(const Review &review)
{
    // The review of a bake or a release has no plan.
    if (std::ranges::all_of(review.gates, [](const events::Gate &gate) {
            return gate.passed() && !gate.counts && gate.changes.isEmpty();
        }))
        return {};
    return std::ranges::all_of(review.gates, &events::Gate::passed) ? passed(review) : blocked(review);
}

QString GateText::evidence(const Review &review, const ItemChanges &item, const events::Change &change)
{
    using enum pending::Verb;
    if (change.sanction == gate::Sanction::Refused)
        return tr("Blocked, because nothing requests that.");
    if (change.actionReason == "replace_because_tainted"_L1)
        return tr("Allowed, because an earlier run did not finish creating it.");
    if (gate::isPublishedProgram(change.address))
        return tr("Allowed, because it holds no data.");
    if (item.isTeardown)
        return tr("Allowed, because the instance is ephemeral.");
    if (review.kind != events::RunKind::Project)
        return GateReview::tr("Allowed by the gate: %1")
            .arg(change.declaredBy.isEmpty() ? change.reason : change.declaredBy);
    const QMap<pending::Verb, QString> requests{
        {Delete, tr("Allowed, because you removed it from the project.")},
        {Replace, tr("Allowed, because its replacement is requested.")},
        {RollBack, tr("Allowed, because you requested the rollback.")},
        {Move, tr("Allowed, because you requested the move.")},
        {Archive, tr("Allowed, because you archived it.")}};
    const auto row = std::ranges::find(review.rows, item.item, &ChangeRow::item);
    if (row != review.rows.end() && requests.contains(row->verb))
        return requests[row->verb];
    if (holdsData(change) && !change.declaredBy.isEmpty())
        return GateReview::tr("Allowed by the gate: %1").arg(change.declaredBy);
    return tr("Allowed, because your changes no longer need it.");
}

QStringList GateText::findings(const Review &review)
{
    QStringList lines;
    for (const ItemChanges &item : review.items) {
        const QString title = ReviewText::title(item, review);
        for (const events::Change &change : item.findings) {
            if (change.destroys())
                lines.append(
                    (change.replaces() ? tr("%1: %2 is replaced. %3") : tr("%1: %2 is deleted. %3"))
                        .arg(title, part(change.type, change.address), evidence(review, item, change)));
            for (const gate::Loss &loss : change.losses) {
                if (loss.lossClass < gate::LossClass::Exposure || item.isTeardown)
                    continue;
                lines.append((loss.sanctionedBy.isEmpty() ? tr("%1: %2. The gate blocks that.")
                                                          : tr("%1: %2. Allowed, because you requested it."))
                                 .arg(title, consequence(loss)));
            }
        }
        // It names the request or the commit.
        for (const events::Note &note : review.notices) {
            if (note.item == item.item && !item.blocked && events::isOfKind(note, events::Notice::Removal))
                lines.append(note.message);
        }
    }
    lines.removeDuplicates();
    if (std::ranges::any_of(review.gates, [](const events::Gate &gate) {
            return gate.record && gate.record->guards.isEmpty();
        }))
        lines.append(tr("The guards are off, so only deletions and replacements were checked."));
    else if (lines.isEmpty() && std::ranges::all_of(review.gates, &events::Gate::passed))
        lines.append(
            tr("The plans delete nothing, replace nothing, and break no rule against wider access."));
    return lines;
}

QString GateText::destroyCause(const events::Change &change, const model::ItemRef &item)
{
    const QString keys = change.replacePaths.join(u", "_s);
    if (!holdsData(change) || keys.isEmpty())
        return tr("%1: %2 would be deleted, and nothing requests that. Revert the edit.")
            .arg(ReviewText::item(item, true), part(change.type, change.address));
    return (item.kind == "storages"_L1
                ? tr("AWS cannot change `%1` in place, so storage %2 would be re-created empty. Revert the "
                     "edit, or declare a new storage and copy the data to it.")
                : tr("AWS cannot change `%1` in place, so instance %2 would be replaced. Revert the edit, or "
                     "request the replacement."))
        .arg(keys, item.name);
}

QString GateText::cause(const gate::Block &block, const events::Change &change, const model::ItemRef &item)
{
    const QString title = ReviewText::item(item, true);
    if (!block.advice.sentence.isEmpty())
        return block.advice.sentence;
    if (block.id == "destroy"_L1)
        return destroyCause(change, item);
    if (const auto loss =
            std::ranges::find(change.losses, block.arguments.value(u"allow"_s), &gate::Loss::rule);
        loss != change.losses.end())
        return tr("%1: %2. Revert the edit, or allow it.").arg(title, consequence(*loss));
    const QMap<QString, QString> byRule{
        {u"behind"_s,
         tr("Someone has applied changes that this plan would undo. Get your colleagues' changes first.")},
        {u"lost-state"_s,
         block.address.isEmpty()
             ? tr("The state is missing, outdated or that of another project. Restore it, or check where the "
                  "project keeps it.")
             : tr("%1 was deployed, but would be created again, without its data.").arg(title)},
        {u"unmount-receipt"_s,
         tr("Instance %1 has not confirmed that %2 is unmounted. Detaching a mounted volume can corrupt its "
            "data.")
             .arg(block.arguments.value(u"instance"_s), block.arguments.value(u"storage"_s))},
        {u"check"_s,
         tr("The check “%1” in a module has failed. Fix its cause, or allow the change.").arg(item.name)},
        {u"format"_s, tr("This version of OpenTofu is too new for the gate to read its plans. Update Studio, "
                         "or use an older OpenTofu.")},
        {u"errored"_s, tr("The plan has errors. The log names them. Fix them, and plan again.")},
        {u"unreadable"_s, tr("A file of the plan is missing or damaged. Plan again.")},
        {u"not-evaluated"_s, tr("The plan has something that the gate cannot evaluate. The plan details name "
                                "it. This block cannot be overridden.")},
        {u"stale-plan"_s, tr("The plan failed, or the generated files changed afterward. Plan again.")}};
    return byRule.value(block.id, block.message);
}

} // namespace csis::runreview
