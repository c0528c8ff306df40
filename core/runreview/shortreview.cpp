// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/shortreview.h"

#include "core/runreview/reviewtext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runreview {
namespace {

bool isRoutine(const ItemChanges &item)
{
    return !item.blocked && !item.destroysData && !item.widensAccess && item.notes.isEmpty() &&
           std::ranges::all_of(item.resources, [](const ResourceChange &change) {
               return change.action >= ReviewAction::Update;
           });
}

void dropAttributes(ItemChanges &item)
{
    for (ResourceChange &change : item.resources)
        change.attributes.removeIf([](const gate::Attribute &attribute) { return !attribute.replaces; });
}

QString dropAttributesOfNewItems(Review &review)
{
    for (ItemChanges &item : review.items) {
        if (item.action == ReviewAction::Create && isRoutine(item))
            dropAttributes(item);
    }
    return ReviewText::tr("This review is shortened: it omits the attributes of new resources.");
}

QString dropAllAttributes(Review &review)
{
    std::ranges::for_each(review.items, dropAttributes);
    for (ResourceDrift &drift : review.drift)
        drift.attributes.clear();
    return ReviewText::tr("This review is shortened: it omits attributes that force no replacement.");
}

QString dropRoutineItems(Review &review)
{
    review.items.removeIf(isRoutine);
    review.rows.removeIf([](const ChangeRow &row) {
        return row.weight() == pending::ChangeLine::Weight::Routine && row.advice.isEmpty() &&
               row.verb > pending::Verb::Archive;
    });
    for (events::Gate &gate : review.gates)
        gate.record.reset();
    review.drift.removeIf([](const ResourceDrift &drift) { return !drift.deleted; });
    review.resources.clear();
    return ReviewText::tr("This review is shortened: it lists only blocks, destroys and other changes with "
                          "consequences. The totals count every change.");
}

} // namespace

Result<QString> markdownWithin(Review review, qsizetype maxBytes)
{
    const QList<events::Note> notices = review.notices;
    QString text = ReviewText::markdown(review);
    for (const auto shorten : {dropAttributesOfNewItems, dropAllAttributes, dropRoutineItems}) {
        if (text.toUtf8().size() <= maxBytes)
            break;
        review.notices = notices;
        review.notices.prepend({{{}, shorten(review)}});
        text = ReviewText::markdown(review);
    }
    const qsizetype size = text.toUtf8().size();
    if (size <= maxBytes)
        return text;
    return failure(
        u"review.too-large"_s,
        ReviewText::tr("The shortest review that keeps every block and destroy has %1 bytes. Raise "
                       "the limit of %2.")
            .arg(size)
            .arg(maxBytes));
}

} // namespace csis::runreview
