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
                                                       text.toHtmlEscaped());
}

QString summaryRow(const desk::SummaryLine &line)
{
    using desk::ReviewText;
    QString text = u"<b>%1</b>"_s.arg(ReviewText::item(line.item).toHtmlEscaped());
    if (!line.text.isEmpty())
        text += u": "_s + line.text.toHtmlEscaped();
    if (!line.irreversible.isEmpty())
        text += u". <b>%1</b>"_s.arg(inColor(line.irreversible, look::Role::Destroy));
    if (line.applied || !line.isPlanned)
        text +=
            u' ' + inColor(line.applied ? SummaryCard::tr("(applied)") : SummaryCard::tr("(not planned yet)"),
                           look::Role::Muted);
    if (!line.advice.isEmpty())
        text += u"<br>"_s + inColor(line.advice, look::Role::Warning);
    return u"<tr><td style=\"white-space:nowrap;padding-right:8px\"><b>%1</b></td><td>%2</td>"
           u"<td align=\"right\" style=\"white-space:nowrap\">%3</td></tr>"_s.arg(
               inColor(desk::ChangeSummary::actionText(line),
                       line.applied ? look::Role::Muted : actionRole(line.action)),
               text, line.cost.isEmpty() ? QString() : cost::CostText::difference(line.cost).toHtmlEscaped());
}

} // namespace

SummaryCard::SummaryCard(const desk::Review &review, qsizetype limit)
    : Card(u"effect"_s, tr("Summary"), look::Role::Accent)
{
    QString html = u"<table width=\"99%\" cellspacing=\"0\" cellpadding=\"3\">"_s;
    for (qsizetype i = 0; i < review.summary.size(); ++i) {
        if (i < limit || !review.summary[i].irreversible.isEmpty())
            html += summaryRow(review.summary[i]);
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
