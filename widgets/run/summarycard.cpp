// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/summarycard.h"

#include "core/cost/costtext.h"
#include "core/desk/changesummary.h"
#include "core/desk/reviewtext.h"
#include "widgets/look/textblock.h"
#include "widgets/run/reviewcards.h"

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

QString inColor(const QString &text, look::Role role)
{
    return u"<span style=\"color:%1\">%2</span>"_s.arg(look::Look::instance().colour(role).name(),
                                                       withCodeSpans(text));
}

// Red and the present tense are for what will happen.
QString summaryRow(const desk::SummaryLine &line, const desk::Review &review)
{
    const bool isOff = isCalledOff(review) && !line.applied;
    using desk::ReviewText;
    QString text = u"<b>%1</b>"_s.arg(ReviewText::item(line.item).toHtmlEscaped());
    if (!line.text.isEmpty())
        text += u": "_s + line.text.toHtmlEscaped();
    if (!line.irreversible.isEmpty() && isOff)
        text += u". "_s + SummaryCard::tr("If it were applied: %1").arg(line.irreversible).toHtmlEscaped();
    else if (!line.irreversible.isEmpty())
        text += u". <b>%1</b>"_s.arg(
            inColor(line.irreversible, line.isFinal ? look::Role::Destroy : look::Role::Text));
    if (line.applied && !std::ranges::all_of(review.summary, &desk::SummaryLine::applied))
        text += u' ' + inColor(SummaryCard::tr("(applied)"), look::Role::Muted);
    const auto planned = std::ranges::find(review.items, line.item, &desk::ItemChanges::item);
    if (!line.advice.isEmpty() &&
        (planned == review.items.end() || !planned->blocked)) // its block has the advice
        text += u"<br>"_s + inColor(line.advice, look::Role::Warning);
    return u"<tr><td width=\"70\" style=\"white-space:nowrap;padding-right:8px\"><b>%1</b></td><td>%2</td>"
           u"<td align=\"right\" style=\"white-space:nowrap\">%3</td></tr>"_s.arg(
               inColor(line.isApplicable && line.action == desk::ReviewAction::Destroy
                           ? SummaryCard::tr("Delete")
                           : desk::ChangeSummary::actionText(line),
                       line.applied || isOff ? look::Role::Muted : actionRole(line.action)),
               text, line.cost.isEmpty() ? QString() : costInWords(line.cost).toHtmlEscaped());
}

} // namespace

bool isCalledOff(const desk::Review &review)
{
    return review.status == desk::Review::Status::Blocked ||
           review.status == desk::Review::Status::Cancelled || review.asksToRevoke();
}

QString costInWords(const cost::Difference &change)
{
    QStringList parts;
    if (const cost::Difference known{change.monthly, change.addsUsage && !change.removesUsage};
        !known.isEmpty())
        parts.append(cost::CostText::difference(known));
    if (change.removesUsage)
        parts.append(change.addsUsage ? SummaryCard::tr("other usage charges")
                                      : SummaryCard::tr("usage charges end"));
    if (change.hasUnknown)
        parts.append(SummaryCard::tr("a price is unknown"));
    return parts.join(u", "_s);
}

QString withCodeSpans(const QString &text)
{
    static const QRegularExpression code(u"`([^`]+)`"_s);
    return text.toHtmlEscaped().replace(u'\n', u"<br>"_s).replace(code, u"<code>\\1</code>"_s);
}

SummaryCard::SummaryCard(const desk::Review &review, qsizetype limit)
    : Card(u"effect"_s,
           isCalledOff(review) && review.isUntouched ? tr("What was not applied") : tr("Summary"),
           look::Role::Accent)
{
    QString html = u"<table width=\"99%\" cellspacing=\"0\" cellpadding=\"3\">"_s;
    for (qsizetype i = 0; i < review.summary.size(); ++i) {
        if (i < limit || !review.summary[i].irreversible.isEmpty())
            html += summaryRow(review.summary[i], review);
    }
    if (!review.access.isEmpty())
        html += u"<tr><td style=\"white-space:nowrap\"><b>%1</b></td><td>%2</td><td></td></tr>"_s.arg(
            inColor(tr("Access"), look::Role::Info),
            review.access.join(u'\n').toHtmlEscaped().replace(u'\n', u"<br>"_s));
    auto *lines = new look::TextBlock(html + u"</table>"_s);
    lines->setAccessibleName(tr("Summary of the change"));
    body()->addWidget(lines);
}

} // namespace csis::run

#include "moc_summarycard.cpp"
#include <QRegularExpression>
