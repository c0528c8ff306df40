// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costtext.h"
#include "core/runreview/review.h"

#include <QCoreApplication>

namespace csis::runreview {

/// The wording of a review, shared by Studio and the Markdown export.
class ReviewText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::ReviewText)
public:
    static QString headline(Review::Status status);
    /// Unlike the status alone, this does not call an outdated plan ready.
    static QString headline(const Review &review);
    /// The monthly difference and the source of the prices, in sentences. Empty if the review has no cost.
    static QString costSummary(const Review &review,
                               QString (*describe)(const cost::Difference &) = cost::CostText::difference);
    static QString explanation(const Review &review);
    /// Sentences that say what the run has left out, and why.
    static QStringList skipped(const Review &review);
    /// The heading of `Review::resources`, which lacks the root modules that a run did not finish.
    static QString resourcesTitle(const Review &review);

    static QString action(ReviewAction action);
    /// For example "Destroy 1".
    static QString total(ReviewAction action, int count);
    /// For example "Storage results".
    static QString item(const model::ItemRef &item, bool hidesRoot = false);
    /// The role or bucket of the account that a resource belongs to.
    static QString accountPart(const ResourceChange &resource);
    /// The name of an item, or the role or bucket of `bootstrap` that it belongs to.
    static QString title(const ItemChanges &changes, const Review &review);
    static QString verb(const ChangeRow &row);
    /// The main settings of a new item, or the keys whose changes it has in common with others.
    static QString description(const ChangeRow &row);
    /// The heading, each line and the advice, for a view that has only plain text.
    static QString plainText(const ChangeRow &row);
    /// For example "Storage data: Create – 500 GiB volume (+$40.00/month)".
    static QString heading(const ChangeRow &row);
    /// The whole row in one line, with its common lines, for pipes, JSON and commit messages.
    static QString line(ChangeRow row);
    /// For example "Creating… 10s".
    static QString progress(const events::ResourceProgress &progress);
    /// What the gate evaluated, as labels and values.
    static QList<std::pair<QString, QString>> gateDetails(const gate::GateRecord &record);
    static QString account(const Review &review);
    static QString before(const gate::Attribute &attribute);
    static QString after(const gate::Attribute &attribute);
    /// The attributes worth reading: those that force a replacement first, without the computed ones of a new
    /// resource.
    static QList<gate::Attribute> relevantAttributes(const ResourceChange &change);
    /// GitHub-flavoured Markdown. Names and values cannot inject markup.
    static QString markdown(const Review &review);
};

} // namespace csis::runreview
