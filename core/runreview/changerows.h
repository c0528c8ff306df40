// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

#include <QCoreApplication>

namespace csis::runreview {

pending::Verb verbOfAction(ReviewAction action);

/// Makes the rows of a review. The pending changes give each row its place and its words. The plans add what
/// those lack, and the apply adds the progress and the result.
class ChangeRows
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::ChangeRows)

public:
    /// Fills `rows` and `commonChanges`. The rest of the review must be complete.
    static void addTo(Review &review, const events::Forecast &forecast);

    /// The rows of pending changes that no run has planned.
    static Review ofPending(const QList<events::PendingItem> &items);

private:
    /// All that is known about one item.
    struct Subject
    {
        events::PendingItem pending = {};        ///< without a name if only a plan has the item
        std::optional<ItemChanges> planned = {}; ///< in all passes together
        QList<ResourceChange> outstanding = {};  ///< of the pass that is not applied yet
        bool isInRun = true;
    };

    explicit ChangeRows(Review &review) : m_review(review) {}

    void collect(const events::Forecast &forecast);
    Subject &subjectOf(const model::ItemRef &item);
    bool isIncidental(const ItemChanges &shared) const;

    void addFacts(ChangeRow &row, const Subject &subject) const;
    ChangeRow rowOf(const model::ItemRef &item, const Subject &subject) const;
    void addUnlisted(ChangeRow &row, const Subject &subject) const;
    bool addUnlistedSetting(ChangeRow &row, const ResourceChange &resource, SettingChange change) const;
    static void addChangeFromAws(ChangeRow &row, const SettingChange &change);
    static QStringList partLines(const ResourceChange &change);
    ChangeRow::State stateOf(const ChangeRow &row, const Subject &subject) const;
    QString statusOf(const ChangeRow &row, const Subject &subject) const;
    void addBlocks(ChangeRow &row) const;
    static void addReverts(ChangeRow &row, const events::PendingItem &pending);
    void addOutcome(ChangeRow &row, const Subject &subject) const;

    Review &m_review;
    QList<model::ItemRef> m_order;
    QHash<model::ItemRef, Subject> m_subjects;
    QHash<model::ItemRef, events::PendingItem> m_left;
    QHash<QString, QStringList> m_mountedOn; ///< by storage
    QList<events::PendingItem> m_forecast;
    pending::CommonChanges m_common;
};

} // namespace csis::runreview
