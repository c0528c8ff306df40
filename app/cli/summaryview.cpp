// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/summaryview.h"

#include "app/cli/console.h"
#include "core/runreview/gatetext.h"
#include "core/runreview/reviewtext.h"
#include "workers/process/hints.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

QStringList resourceLines(const runreview::ChangeRow &row, bool isAccount)
{
    using Text = runreview::ReviewText;
    using enum runreview::ReviewAction;
    QStringList lines;
    for (const runreview::ResourceChange &resource : row.outstanding) {
        if (isAccount &&
            (resource.action == Import || (resource.action == row.action && row.action != Update)))
            continue;
        lines.append(u"  %1 %2"_s.arg(Text::action(resource.action), resource.address));
        if (resource.action != Update)
            continue;
        for (const gate::Attribute &one : Text::relevantAttributes(resource))
            lines.append(u"    %1: %2 → %3"_s.arg(one.path, Text::before(one), Text::after(one)));
    }
    return lines;
}

} // namespace

// Nothing if the row has nothing new.
QStringList SummaryView::linesOf(runreview::ChangeRow row, const runreview::Review &review)
{
    using enum runreview::ChangeRow::State;
    using runreview::ReviewText;
    if (row.isApplied || row.state == Done || row.state == Running ||
        (m_omitsDeletions && row.verb == pending::Verb::Delete))
        return {};
    if (review.kind == events::RunKind::Bootstrap)
        return QStringList{u"%1: %2."_s.arg(row.title, ReviewText::verb(row))} + resourceLines(row, true);

    const auto isShown = [&](const QString &text) {
        const bool wasShown = m_shownLines.contains(row.title + text);
        m_shownLines.insert(row.title + text);
        return wasShown;
    };
    row.lines.removeIf([&](const pending::ChangeLine &line) { return isShown(line.text); });
    QStringList advice{row.advice};
    for (const runreview::Remedy &remedy : std::as_const(row.remedies)) {
        if (remedy.kind == Remedy::Kind::Command && !remedy.arguments.isEmpty() &&
            !row.advice.contains(mention(remedy)))
            advice.append(u"%1: `%2`"_s.arg(remedy.title, process::hints().command(remedy.arguments)));
    }
    // A block follows the summary, with its own advice.
    advice.removeIf(
        [&](const QString &text) { return text.isEmpty() || row.state == Blocked || isShown(text); });
    if (row.lines.isEmpty() && advice.isEmpty() && m_shown.contains(row.item))
        return {};
    m_shown.insert(row.item);

    QStringList lines{ReviewText::heading(row)};
    for (const pending::ChangeLine &line : std::as_const(row.lines))
        lines.append(u"  "_s + line.text);
    for (const QString &text : std::as_const(advice))
        lines.append(u"  "_s + text);
    return m_isVerbose ? lines + resourceLines(row, false) : lines;
}

QStringList SummaryView::newlySkipped(runreview::Review review)
{
    review.skipped = review.skipped.mid(std::exchange(m_skippedShown, review.skipped.size()));
    return runreview::ReviewText::skipped(review);
}

void SummaryView::showSkipped(const runreview::Review &review)
{
    for (const QString &line : newlySkipped(review))
        m_view.message(line);
}

void SummaryView::show(const runreview::Review &review)
{
    m_shown.clear();
    m_shownLines.clear();
    showNews(review);
}

void SummaryView::showNews(const runreview::Review &review)
{
    const bool isFirst = m_shown.isEmpty();
    QStringList lines;
    for (const runreview::ChangeRow &row : review.rows)
        lines += linesOf(row, review);
    if (lines.isEmpty() && isFirst == m_shown.isEmpty())
        return;
    if (isFirst) {
        lines += review.commonTexts();
        for (const events::Note &note : review.notices) {
            if (!m_view.hasSaid(note.message) && !note.isDetail)
                lines.append(tr("Note: %1").arg(note.message));
        }
        runreview::Review priced = review;
        if (review.cost && review.cost->monthly == 0)
            priced.priceSources.clear();
        if (!m_omitsDeletions)
            lines.append(runreview::ReviewText::costSummary(priced));
        if (!m_omitsDeletions && std::ranges::all_of(review.gates, &events::Gate::passed))
            lines.append(runreview::GateText::result(review));
        lines.removeAll(QString());
    }
    if (lines.isEmpty())
        return;
    lines += newlySkipped(review);
    m_view.message(isFirst ? tr("Summary:") : tr("The next plan adds:"), TerminalView::Color::Bold);
    for (const QString &line : std::as_const(lines))
        m_view.message(u"  "_s + line);
}

} // namespace csis::cli
