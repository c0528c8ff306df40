// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/summaryview.h"

#include "app/cli/console.h"
#include "core/desk/changesummary.h"
#include "core/desk/gatetext.h"
#include "core/desk/reviewtext.h"
#include "workers/process/hints.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// For a change that no edit explains, only its resources and attributes tell what is being approved.
QStringList resourceLines(const QList<desk::ResourceChange> &resources)
{
    using Text = desk::ReviewText;
    QStringList lines;
    for (const desk::ResourceChange &resource : resources) {
        lines.append(u"  %1 %2"_s.arg(Text::action(resource.action), resource.address));
        if (resource.action != desk::ReviewAction::Update)
            continue;
        for (const gate::Attribute &one : Text::relevantAttributes(resource))
            lines.append(u"    %1: %2 → %3"_s.arg(one.path, Text::before(one), Text::after(one)));
    }
    return lines;
}

QStringList bootstrapLines(const desk::Review &review)
{
    QStringList lines;
    for (ItemRow row : itemRowsOf(review)) {
        lines.append(u"%1: %2."_s.arg(row.title, desk::ReviewText::action(row.action)));
        row.resources.removeIf([&row](const desk::ResourceChange &one) {
            return one.action == desk::ReviewAction::Import ||
                   (one.action == row.action && one.action != desk::ReviewAction::Update);
        });
        lines += resourceLines(row.resources);
    }
    return lines;
}

} // namespace

QStringList SummaryView::itemLines(const desk::Review &review)
{
    QStringList lines;
    for (desk::SummaryLine line : review.summary) {
        const auto planned = std::ranges::find(review.items, line.item, &desk::ItemChanges::item);
        const bool hasPlan = planned != review.items.end();
        if (line.applied || (hasPlan && isIncidental(*planned, review)) ||
            m_shown.contains({line.item, line.exceedsList}))
            continue;
        m_shown.insert({line.item, line.exceedsList});
        if (m_omitsDeletions && line.action == desk::ReviewAction::Destroy)
            continue;
        if (hasPlan && planned->blocked) // the gate gives its own
            line.advice.clear();
        lines.append(desk::ChangeSummary::text(line));
        if (hasPlan && !planned->blocked && (line.exceedsList || line.item.kind.isEmpty()))
            lines += resourceLines(planned->resources);
        for (const events::Gate &gate : review.gates) {
            for (const events::SideEffect &effect : gate.sideEffects) {
                if (effect.item == line.item && effect.kind != events::EffectKind::UpdateInstances)
                    lines.append(u"  "_s + effect.text);
            }
        }
    }
    return lines;
}

QStringList SummaryView::rowLines(const desk::Review &review)
{
    using enum desk::ChangeRow::State;
    QStringList lines;
    for (const desk::ChangeRow &row : review.rows) {
        if (row.state == Done || row.state == Running ||
            (m_omitsDeletions && row.verb == review::Verb::Delete))
            continue;
        QStringList below;
        for (const review::ChangeLine &line : row.lines)
            below.append(line.text);
        below.append(row.advice);
        for (const desk::Remedy &remedy : row.remedies) {
            if (remedy.kind == Remedy::Kind::Command)
                below.append(u"%1: `%2`"_s.arg(remedy.title, process::hints().command(remedy.arguments)));
        }
        below.removeIf(
            [&](const QString &text) { return text.isEmpty() || m_shownLines.contains(row.title + text); });
        if (below.isEmpty() && m_shown.contains({row.item, false}))
            continue;
        m_shown.insert({row.item, false});
        lines.append(desk::ReviewText::heading(row));
        for (const QString &text : std::as_const(below)) {
            m_shownLines.insert(row.title + text);
            lines.append(u"  "_s + text);
        }
    }
    return lines;
}

void SummaryView::show(const desk::Review &review)
{
    m_shown.clear();
    m_shownLines.clear();
    showNews(review);
}

void SummaryView::showNews(const desk::Review &review)
{
    const bool isFirst = m_shown.isEmpty();
    QStringList lines = review.kind == events::RunKind::Bootstrap ? bootstrapLines(review)
                        : m_isForPerson                           ? rowLines(review)
                                                                  : itemLines(review);
    if (lines.isEmpty() && isFirst == m_shown.isEmpty())
        return;
    if (isFirst) {
        if (m_isForPerson)
            lines += review.commonChanges;
        lines += review.access;
        for (const events::Note &note : review.notices) {
            if (!m_view.hasSaid(note.text) && !note.isDetail)
                lines.append(tr("Note: %1").arg(note.text));
        }
        desk::Review priced = review;
        if (review.cost && review.cost->monthly == 0)
            priced.priceSources.clear();
        if (!m_omitsDeletions)
            lines.append(desk::ReviewText::costSummary(priced));
        if (m_isForPerson && !m_omitsDeletions)
            lines.append(desk::GateText::result(review));
        lines.removeAll(QString());
    }
    if (lines.isEmpty())
        return;
    m_view.message(isFirst ? tr("Summary:") : tr("The next plan adds:"), TerminalView::Color::Bold);
    for (const QString &line : std::as_const(lines))
        m_view.message(u"  "_s + line);
}

} // namespace csis::cli
