// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/pendinglines.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/lifecycle/runscope.h"
#include "core/pending/changetext.h"
#include "core/pending/rowtext.h"
#include "core/runreview/changerows.h"
#include "core/runreview/reviewtext.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

/// Pending items, and the rows of a review for them.
struct PendingRows
{
    QList<events::PendingItem> items;
    runreview::Review review;
};

namespace {

using pending::ChangeText;
using pending::Pending;

// An item without an entry leads to its record, whose key is indented by two columns.
Location recordOf(const rules::Verdict &verdict, const Pending &item)
{
    const QString file = u"meta-state/"_s + (item.kind == aws::storagesKind ? meta::file::storageState
                                                                            : meta::file::launchParams);
    const QByteArray bytes = verdict.onDisk ? verdict.onDisk->value(file) : QByteArray();
    for (const QByteArray &quote : {""_ba, "'"_ba, "\""_ba}) {
        if (const qsizetype at = bytes.indexOf("\n  " + quote + item.name.toUtf8() + quote + ':'); at >= 0) {
            const Position position{int(bytes.first(at + 1).count('\n')), 2};
            return {file, {position, position}};
        }
    }
    return {};
}

EffectLine lineOf(const rules::Verdict &verdict, const Pending &item, const QString &text)
{
    const auto line = [&](look::Role role, const QString &icon) -> EffectLine {
        const Location cause = !item.settings.isEmpty()       ? item.settings.first().location
                               : item.location.file.isEmpty() ? recordOf(verdict, item)
                                                              : item.location;
        return {role, icon, text, cause, item.ref()};
    };
    if (item.action == Pending::Action::Create)
        return line(look::Role::Create, u"chip-create"_s);
    if (item.action == Pending::Action::Destroy)
        return line(look::Role::Destroy, u"chip-destroy"_s);
    if (pending::consequenceOf(item) == Consequence::Replacement)
        return line(look::Role::Replace, u"chip-replace"_s);
    if (!pending::isApplicable(item) || !item.inside.revoked.isEmpty() ||
        pending::consequenceOf(item) >= Consequence::LostProtection)
        return line(look::Role::Warning, u"warning"_s);
    return line(look::Role::Change, item.formerName.isEmpty() ? u"chip-change"_s : u"chip-move"_s);
}

} // namespace

Effects effectsOf(const rules::Verdict &verdict, int most, const Effects &before)
{
    Effects effects;
    if (!verdict.loaded.configuration)
        return effects;
    const auto hasRoom = [&] { return effects.count++ < most; };
    if (const int errors = verdict.count(Severity::Error); errors > 0 && hasRoom())
        effects.lines.append(
            {look::Role::Error, u"error"_s,
             EffectView::tr("Fix %n error(s) before you run.", nullptr, errors),
             std::ranges::find(verdict.diagnostics, Severity::Error, &Diagnostic::severity)->where});
    QList<Pending> pending = verdict.pending.items;
    const auto isOutside = [&](const Pending &item) {
        return !lifecycle::isInRun(*verdict.loaded.configuration, verdict.run, item.ref(), item.root);
    };
    if (const qsizetype outside = pending.removeIf(isOutside); outside > 0 && hasRoom())
        effects.lines.append(
            {look::Role::Muted,
             u"skipped"_s,
             EffectView::tr("The run configuration leaves out %n change(s).", nullptr, int(outside)),
             {}});
    const qsizetype shown = std::min<qsizetype>(pending.size(), most - effects.count);
    const QList<events::PendingItem> items(pending.begin(), pending.begin() + shown);
    effects.rows = before.rows && before.rows->items == items
                       ? before.rows
                       : std::make_shared<const PendingRows>(items, runreview::ChangeRows::ofPending(items));
    const runreview::Review &rows = effects.rows->review;
    for (const runreview::ChangeRow &row : rows.rows)
        effects.lines.append(
            lineOf(verdict, *verdict.pending.find(row.item), runreview::ReviewText::plainText(row)));
    effects.count += int(pending.size());
    for (const pending::CommonChange &change : rows.commonChanges) {
        const Pending &first = *verdict.pending.find(change.item);
        const SettingChange *cause = first.setting(change.key);
        if (hasRoom())
            effects.lines.append({look::Role::Change, u"chip-change"_s, withoutCodeMarks(change.text),
                                  cause ? cause->location : first.location});
    }
    for (const Pending &item : verdict.pending.items) {
        const bool isAllNew = item.kind == aws::storagesKind ? verdict.meta.storageState.isEmpty()
                                                             : verdict.meta.launchParams.isEmpty();
        if (!isAllNew && !item.location.file.isEmpty())
            effects.pending.insert(item.kind + u':' + item.name, pending::RowText::describe(item));
    }
    QStringList unknown;
    for (const model::ItemRef &item : verdict.pending.unknown)
        unknown.append(item.name);
    if (!unknown.isEmpty() && hasRoom())
        effects.lines.append({look::Role::Muted, u"help"_s, ChangeText::unknown(unknown), {}});
    return effects;
}

QList<desk::MapMark> pendingMarks(const rules::Verdict &verdict)
{
    using enum desk::MapStatus;
    constexpr std::array byAction{Changed, New, Replaced, Removed, Removed};
    QList<desk::MapMark> marks;
    for (const Pending &item : verdict.pending.items)
        marks.append({item.ref(),
                      item.action == Pending::Action::Update && !pending::isApplicable(item)
                          ? Differs
                          : byAction.at(std::size_t(item.action)),
                      pending::RowText::describe(item)});
    return marks;
}

} // namespace csis::shell
