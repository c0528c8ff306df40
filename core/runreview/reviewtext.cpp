// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/reviewtext.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/cost/costtext.h"
#include "core/gate/valuediff.h"
#include "core/pending/changetext.h"
#include "core/runreview/gatetext.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runreview {

namespace {

QString markdownText(const QString &text)
{
    static const QRegularExpression special(uR"(([\\`*_\[\]<>|#~&@$]))"_s);
    return forTerminal(text).replace(special, uR"(\\1)"_s).simplified();
}

QString markdownBlock(const QString &text, const QString &language)
{
    QString fence = u"```"_s;
    while (text.contains(fence))
        fence += fence;
    return fence + language + u'\n' + forTerminal(text) + u'\n' + fence;
}

QString markdownList(const QStringList &entries)
{
    QStringList lines;
    for (const QString &entry : entries)
        lines.append(u"- "_s + markdownText(entry));
    return lines.join(u'\n');
}

QString markdownDiff(const QString &heading, const QList<gate::Attribute> &attributes)
{
    QStringList lines{u"# "_s + heading};
    for (const gate::Attribute &attribute : attributes) {
        const auto add = [&](const QString &sign, QString value) {
            lines.append(sign + attribute.path + u" = "_s + value.replace(u'\n', u'\n' + sign));
        };
        const QStringList changed = gate::changedLines(attribute);
        if (!changed.isEmpty())
            lines << u"  "_s + attribute.path + u':' << changed;
        if (changed.isEmpty() && attribute.kind != gate::Attribute::Kind::Added)
            add(u"- "_s, ReviewText::before(attribute));
        if (changed.isEmpty() && attribute.kind != gate::Attribute::Kind::Removed)
            add(u"+ "_s, ReviewText::after(attribute));
        if (attribute.replaces)
            lines.last() += u"  # "_s + ReviewText::tr("forces replacement");
    }
    return markdownBlock(lines.join(u'\n'), u"diff"_s);
}

QStringList markdownItem(const ItemChanges &item, const Review &review)
{
    QStringList parts{
        u"### %1: %2"_s.arg(ReviewText::action(item.action), markdownText(ReviewText::item(item.item)))};
    if (item.blocked)
        parts.append(u"**%1**"_s.arg(ReviewText::tr("Blocked by the gate.")));
    if (item.destroysData && !review.archives(item.item.name))
        parts.append(u"**%1**"_s.arg(ReviewText::tr("This change destroys data.")));
    QStringList notes = item.notes;
    if (!item.cost.isEmpty())
        notes.append(ReviewText::tr("Estimated cost: %1").arg(cost::CostText::difference(item.cost)));
    parts.append(markdownList(notes));
    if (item.resources.isEmpty())
        return parts;
    parts.append(u"<details%1><summary>%2</summary>"_s.arg(
        item.action == ReviewAction::Create ? QString() : u" open"_s, ReviewText::tr("Attributes")));
    for (const ResourceChange &change : item.resources)
        parts.append(markdownDiff(ReviewText::action(change.action) + u' ' + change.address,
                                  ReviewText::relevantAttributes(change)));
    return parts << u"</details>"_s;
}

bool isOnlyUnchecked(const Review &review)
{
    return events::meaningOf(review.notices) != events::Note::Meaning::NotDone &&
           (review.remaining ? review.remaining->items.isEmpty()
                             : std::ranges::all_of(review.rows, &ChangeRow::isApplicable));
}

// A review is shared, so its commands name the run's target and no directory.
QString commandText(const Review &review, const QStringList &arguments)
{
    return plainCommandLine(review.sandbox ? arguments + QStringList{u"--target"_s, u"sandbox"_s}
                                           : arguments);
}

QStringList remedyLines(const Review &review, const QList<Remedy> &remedies)
{
    QStringList lines;
    for (const Remedy &remedy : remedies) {
        if (remedy.arguments.isEmpty())
            continue;
        if (remedy.kind == Remedy::Kind::Command || remedy.kind == Remedy::Kind::Bootstrap)
            lines.append(remedy.title + u": "_s + commandText(review, remedy.arguments));
        else
            lines.append(
                ReviewText::tr("%1: run again with %2").arg(remedy.title, remedy.arguments.join(u' ')));
    }
    return lines;
}

QString markdownRows(const Review &review)
{
    QStringList lines;
    for (const ChangeRow &row : review.rows) {
        lines.append(u"- "_s + markdownText(ReviewText::heading(row) +
                                            (row.status.isEmpty() ? QString() : u" · "_s + row.status)));
        QStringList below;
        for (const pending::ChangeLine &line : row.lines)
            below.append(line.text);
        if (row.state != ChangeRow::State::Blocked) // its block has a section
            below << row.advice << remedyLines(review, row.remedies);
        below.removeAll(QString());
        for (const QString &text : std::as_const(below))
            lines.append(u"  - "_s + markdownText(text));
    }
    return (lines << markdownList(review.commonTexts())).join(u'\n').trimmed();
}

// The export has one section for each blocked plan.
QList<RunBlock> blocksByRoot(const Review &review)
{
    QList<RunBlock> merged;
    for (const RunBlock &block : review.blocks) {
        if (block.root.isEmpty() || merged.isEmpty() || merged.last().root != block.root) {
            merged.append(block);
            continue;
        }
        merged.last().reasons += block.reasons;
        merged.last().advice += block.advice;
        merged.last().remedies += block.remedies;
    }
    return merged;
}

QStringList markdownGate(const Review &review)
{
    if (GateText::result(review).isEmpty())
        return {};
    QStringList parts{u"## "_s + ReviewText::tr("Gate"), markdownText(GateText::result(review)),
                      markdownList(GateText::findings(review))};
    for (const events::Gate &gate : review.gates) {
        if (!gate.record)
            continue;
        QStringList lines{gate.root};
        for (const auto &[label, value] : ReviewText::gateDetails(*gate.record))
            lines.append(u"  %1: %2"_s.arg(label, value.simplified()));
        parts.append(markdownBlock(lines.join(u'\n'), u"text"_s));
    }
    return parts;
}

} // namespace

QString ReviewText::headline(Review::Status status)
{
    using enum Review::Status;
    switch (status) {
    case None:
        return tr("Starting…");
    case Running:
        return tr("Running…");
    case AwaitingApproval:
        return tr("Ready to apply");
    case Applying:
        return tr("Applying…");
    case DryRunPassed:
        return tr("Dry run passed");
    case NoChanges:
        return tr("No changes");
    case Planned:
        return tr("Planned");
    case Applied:
        return tr("Applied");
    case Blocked:
        return tr("Blocked");
    case Cancelled:
        return tr("Cancelled");
    case Stopped:
        return tr("Stopped");
    case Failed:
        return tr("Failed");
    }
    return {};
}

QString ReviewText::headline(const Review &review)
{
    if (review.asksToRevoke())
        return tr("Only the revocation can be applied");
    if (review.asksToDelete())
        return tr("Delete everything?");
    if (review.isOutdated && review.status == Review::Status::AwaitingApproval)
        return tr("Plan is outdated");
    if (!review.news.isEmpty() && review.status == Review::Status::AwaitingApproval)
        return tr("One more approval is needed");
    if (review.needsPreparation())
        return tr("Prepare the account first");
    if (review.leavesChanges() && isOnlyUnchecked(review))
        return review.status == Review::Status::Applied ? tr("Applied, but not everything was checked")
                                                        : tr("Not everything was checked");
    if (review.leavesChanges())
        return review.status == Review::Status::Applied ? tr("Applied, but not everything is in effect")
                                                        : tr("Not everything is in effect");
    return headline(review.status);
}

QString ReviewText::costSummary(const Review &review, QString (*describe)(const cost::Difference &))
{
    if (!review.cost)
        return {};
    const QString amount = review.cost->isEmpty() ? tr("no change") : describe(*review.cost);
    const QString sentence = review.hasUnplannedRoots ? tr("Estimated cost of what is planned so far: %1.")
                                                      : tr("Estimated cost: %1.");
    return (QStringList{sentence.arg(amount)} + review.priceSources).join(u' ');
}

QString ReviewText::resourcesTitle(const Review &review)
{
    const bool isComplete =
        (review.status == Review::Status::Applied || review.status == Review::Status::NoChanges) &&
        std::ranges::all_of(review.items, &ItemChanges::applied);
    return isComplete ? tr("Deployed resources") : tr("Deployed resources (partial list)");
}

QString ReviewText::explanation(const Review &review)
{
    using enum Review::Status;
    const bool partly = std::ranges::any_of(review.items, &ItemChanges::applied);
    switch (review.status) {
    case DryRunPassed:
        return tr("The files were generated and validated. Nothing was planned or applied.");
    case NoChanges:
        if (review.kind == events::RunKind::Bootstrap)
            return tr("Nothing is missing.");
        if (review.kind == events::RunKind::Bake)
            return tr("No image is due.");
        if (review.leavesChanges() && !isOnlyUnchecked(review))
            return tr("There is nothing to apply. What is left needs another step.");
        return review.notices.isEmpty() && !review.leavesChanges()
                   ? tr("The deployed resources match the configuration.")
                   : tr("There is nothing to apply, but see the notes.");
    case Planned:
        return tr("Nothing was applied.");
    case Applied:
        if (review.remaining && !review.leavesChanges())
            return pending::ChangeText::conclusion(*review.remaining, {}).first();
        return std::ranges::all_of(review.items, &ItemChanges::applied)
                   ? QString()
                   : tr("Only some of the changes were applied.");
    case Blocked:
    case Cancelled:
        return partly ? tr("Only some of the changes were applied.") : QString();
    case Stopped:
    case Failed:
        return review.items.isEmpty() ? QString() : tr("Plan again to see which changes remain.");
    default:
        return {};
    }
}

QString ReviewText::action(ReviewAction action)
{
    using enum ReviewAction;
    switch (action) {
    case Destroy:
        return tr("Destroy");
    case Replace:
        return tr("Replace");
    case Forget:
        return tr("Stop managing");
    case Update:
        return tr("Update");
    case Create:
        return tr("Create");
    case Import:
        return tr("Import");
    case Move:
        return tr("Move");
    }
    return {};
}

QString ReviewText::total(ReviewAction action, int count)
{
    return u"%1 %2"_s.arg(ReviewText::action(action)).arg(count);
}

QString ReviewText::item(const model::ItemRef &item, bool hidesRoot)
{
    if (item.kind.isEmpty())
        return hidesRoot ? tr("Shared resources") : tr("Shared resources of %1").arg(item.name);
    if (item.kind == resourceKind)
        return item.name;
    if (item.kind == "images"_L1)
        return tr("Image %1").arg(item.name);
    return pending::ChangeText::name(item);
}

// The keys of the bootstrap module begin with the name in AWS.
QString ReviewText::accountPart(const ResourceChange &resource)
{
    const QString name = resource.address.section(u'"', 1, 1).section(u' ', 0, 0);
    if (resource.type.startsWith("aws_iam_"_L1))
        return tr("Role %1").arg(name);
    if (resource.type.startsWith("aws_s3_"_L1))
        return tr("State bucket %1").arg(name);
    if (resource.type == "aws_vpc_endpoint"_L1)
        return tr("VPC endpoint for %1").arg(name.isEmpty() ? u"s3"_s : name);
    if (resource.type == "aws_security_group"_L1)
        return tr("Security groups");
    return resource.type == "aws_budgets_budget"_L1 ? tr("Monthly budget") : resource.address;
}

QString ReviewText::title(const ItemChanges &changes, const Review &review)
{
    return review.kind == events::RunKind::Bootstrap && !changes.resources.isEmpty()
               ? accountPart(changes.resources.first())
               : item(changes.item, review.isSingleFile);
}

QString ReviewText::verb(const ChangeRow &row)
{
    return row.isApplicable ? pending::RowText::word(row.verb) : pending::RowText::tr("Not in effect");
}

QString ReviewText::description(const ChangeRow &row)
{
    return row.description.isEmpty() ? pending::CommonChanges::labels(row.commonLines) : row.description;
}

QString ReviewText::heading(const ChangeRow &row)
{
    QString text = u"%1: %2"_s.arg(row.title, verb(row));
    if (!description(row).isEmpty())
        text += u" – "_s + description(row);
    return row.cost.isEmpty() ? text : u"%1 (%2)"_s.arg(text, cost::CostText::difference(row.cost));
}

QString ReviewText::plainText(const ChangeRow &row)
{
    QStringList lines{heading(row)};
    for (const pending::ChangeLine &line : row.lines)
        lines.append(line.text);
    return withoutCodeMarks((lines << row.advice).join(u'\n').trimmed());
}

QString ReviewText::line(ChangeRow row)
{
    QStringList phrases{row.description};
    QStringList sentences;
    for (const pending::ChangeLine &one : std::exchange(row.commonLines, {}) + row.lines)
        (one.text.endsWith(u'.') ? sentences : phrases).append(one.text);
    phrases.removeAll(QString());
    row.description = phrases.join(u"; "_s);
    return (QStringList{heading(row) + u'.'} << sentences << row.advice).join(u' ').trimmed();
}

QString ReviewText::progress(const events::ResourceProgress &progress)
{
    using enum events::ResourceProgress::State;
    if (progress.state != Running)
        return progress.state == Done ? tr("Done") : tr("Not finished");
    const std::array verbs{tr("Creating…"), tr("Updating…"), tr("Destroying…"), tr("Importing…")};
    return QString(verbs.at(std::size_t(progress.action)) + u' ' + progress.elapsed).trimmed();
}

QList<std::pair<QString, QString>> ReviewText::gateDetails(const gate::GateRecord &record)
{
    QList<std::pair<QString, QString>> rows{
        {tr("Tool"), record.tool + u' ' + record.toolVersion},
        {tr("Plan digest"), record.sha256},
        {tr("Fingerprint"), record.fingerprint},
        {tr("Guards"), record.guards.isEmpty() ? tr("none: only deletions were checked") : record.guards},
        {tr("May be destroyed"), (record.whitelist.allowed + record.whitelist.declared).join(u'\n')},
        {tr("Unmounted"), record.unmounted.join(u'\n')}};
    rows.removeIf([](const auto &row) { return row.second.isEmpty(); });
    return rows;
}

QString ReviewText::account(const Review &review)
{
    if (review.accounts.isEmpty())
        return review.sandbox ? tr("emulated AWS") : tr("account not checked");
    return (review.sandbox ? tr("emulated account %1") : tr("account %1")).arg(review.accounts.join(u", "_s));
}

QString ReviewText::before(const gate::Attribute &attribute)
{
    return attribute.sensitive && attribute.kind != gate::Attribute::Kind::Added ? tr("(sensitive)")
                                                                                 : attribute.before;
}

QString ReviewText::after(const gate::Attribute &attribute)
{
    if (attribute.unknown)
        return tr("(known after apply)");
    return attribute.sensitive && attribute.kind != gate::Attribute::Kind::Removed ? tr("(sensitive)")
                                                                                   : attribute.after;
}

QList<gate::Attribute> ReviewText::relevantAttributes(const ResourceChange &change)
{
    QList<gate::Attribute> attributes = change.attributes;
    if (change.action != ReviewAction::Update) {
        attributes.removeIf([](const gate::Attribute &one) {
            return !one.replaces && !one.sensitive && one.after.isEmpty() &&
                   (QStringList{u""_s, u"0"_s, u"false"_s, u"[]"_s}.contains(one.before) ||
                    (one.unknown && one.path != "id"_L1));
        });
    }
    std::ranges::stable_partition(attributes, &gate::Attribute::replaces);
    return attributes;
}

QStringList ReviewText::skipped(const Review &review)
{
    using enum events::Skipped::What;
    const bool hasStorageRow =
        std::ranges::any_of(review.rows, [](const ChangeRow &row) { return row.item.kind == "storages"_L1; });
    QMap<events::Skipped::What, QStringList> names;
    for (const events::Skipped &one : review.skipped) {
        const QString storages = !hasStorageRow     ? tr("storages")
                                 : one.what == Plan ? tr("other storages")
                                                    : tr("changed storages");
        names[one.what].append(!review.isSingleFile            ? one.root
                               : one.lifecycle == "storage"_L1 ? storages
                                                               : tr("instances"));
        names[one.what].removeDuplicates();
    }
    QStringList sentences;
    for (const auto &[what, list] : names.asKeyValueRange())
        sentences.append((what == Plan
                              ? tr("Not planned, because nothing has changed and no drift was found: %1.")
                              : tr("Planned without a refresh, because no drift was found: %1."))
                             .arg(list.join(u", "_s)));
    return sentences;
}

QString ReviewText::markdown(const Review &review)
{
    QStringList totals;
    for (const auto &[kind, count] : review.totals.asKeyValueRange())
        totals.append(u"**%1**"_s.arg(total(kind, count)));
    QStringList facts{tr("Target: %1, %2").arg(review.sandbox ? tr("Sandbox") : tr("Cloud"), account(review)),
                      tr("Run: %1, started %2 UTC")
                          .arg(review.run, review.started.toUTC().toString(u"yyyy-MM-dd HH:mm"_s))};
    if (review.cost)
        facts.append(costSummary(review));
    QStringList parts{u"# "_s + tr("Run review: %1").arg(headline(review)), explanation(review),
                      totals.join(u" · "_s), markdownList(facts + review.notes + skipped(review))};
    for (const RunBlock &block : blocksByRoot(review)) {
        QStringList advice = block.advice + remedyLines(review, block.remedies);
        for (QString &sentence : advice)
            sentence = forTerminal(sentence, std::bind_front(commandText, std::cref(review)));
        parts << u"## "_s + markdownText(block.title) << markdownBlock(block.reasons.join(u'\n'), u"text"_s)
              << markdownList(advice);
    }
    if (!review.rows.isEmpty())
        parts << u"## "_s + tr("Summary") << markdownRows(review);
    parts += markdownGate(review);
    if (!review.notices.isEmpty())
        parts << u"## "_s + tr("Notes") << markdownList(review.warnings());
    if (!review.items.isEmpty())
        parts.append(u"## "_s + tr("Changes"));
    for (const ItemChanges &changes : review.items)
        parts += markdownItem(changes, review);
    if (!review.drift.isEmpty())
        parts.append(u"## "_s + tr("Drift"));
    for (const ResourceDrift &drift : review.drift)
        parts.append(markdownDiff(drift.deleted ? tr("%1 was deleted").arg(drift.address) : drift.address,
                                  drift.attributes));
    if (!review.resources.isEmpty()) {
        QStringList rows{
            u"| %1 | %2 | %3 | %4 |"_s.arg(tr("Item"), tr("ID"), tr("Private address"), tr("Connect")),
            u"| --- | --- | --- | --- |"_s};
        for (const DeployedResource &one : review.resources)
            rows.append(u"| %1 | %2 | %3 | %4 |"_s.arg(
                markdownText(item(one.item)), markdownText(one.id), markdownText(one.address),
                one.item.kind == "instances"_L1
                    ? markdownText(commandText(review, {u"connect"_s, one.item.name}))
                    : QString()));
        parts << u"## "_s + resourcesTitle(review) << rows.join(u'\n');
    }
    parts.removeAll(QString());
    return parts.join(u"\n\n"_s) + u'\n';
}

} // namespace csis::runreview
