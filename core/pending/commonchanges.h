// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/pending/rowtext.h"

#include <QSet>

namespace csis::pending {

/// A change that has one cause, and is therefore named once instead of in each row that it affects.
struct CommonChange
{
    enum class Topic { Access, Ports, Tags, Other };

    Topic topic = Topic::Other;
    QString text;
    model::ItemRef item = {}; ///< the first one that it affects
    QString key = {};

    bool operator==(const CommonChange &) const = default;
};

/// Groups pending changes by their cause.
class CommonChanges
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::CommonChanges)

public:
    CommonChanges() = default;
    explicit CommonChanges(const QList<events::PendingItem> &items);

    /// In the order of their topics.
    const QList<CommonChange> &all() const { return m_changes; }
    /// Whether all() has this line of the item's row.
    bool covers(const model::ItemRef &item, const ChangeLine &line) const;

    static QString title(CommonChange::Topic topic);
    /// What a row shows in place of such lines, as in "access, tags".
    static QString labels(const QList<ChangeLine> &lines);

private:
    QList<CommonChange> m_changes;
    QSet<std::pair<model::ItemRef, QString>> m_covered;
};

} // namespace csis::pending
