// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/peoplerows.h"

namespace csis::overview {

/// Something that needs the administrator. The list is derived anew from the facts, so no entry outlives its
/// cause.
struct Attention
{
    /// From the most serious. Advice is never a problem, and can be dismissed.
    enum class Level { Error, Warning, Info, Advice, Unchecked };

    enum class Fix {
        Review,
        ShowRuns,
        SignIn,
        StartSandbox,
        Refresh,
        GetChanges,
        Sync,
        SetValue,
        EditField,
        Connect,
        Restart,
        Verify,
        Snapshot,
        Archive,
        UpgradeImage,
        DeleteSnapshots,
        ShowPermission,
        Start,
        Replace,
        ShowItem,
        ShowCost,
        ShowPeople,
        ImportList,
    };

    struct Button
    {
        Fix fix = Fix::Review;
        QString title;
        QString key = {}; ///< this and the next: of the item's entry
        QString value = {};
        QString remains = {}; ///< what is left to do, if this does not resolve the entry

        bool operator==(const Button &) const = default;
    };

    QString id; ///< of its kind, such as "disk.full"
    Level level = Level::Warning;
    model::ItemRef item = {};
    QString text = {};
    QList<Button> buttons = {};
    QString brief = {};                ///< a few words for the item's row, and for its line in the editor
    QString log = {};                  ///< the raw text behind it
    QStringList snapshots = {};        ///< that its button deletes
    std::optional<double> saving = {}; ///< the most that advice can save in a month, in US dollars
    QStringList others = {};           ///< the names of more items with the same problem as `item`
    QStringList hosts = {};            ///< the instances that a storage's problem affects

    bool isAbout(const model::ItemRef &one) const
    {
        return item == one || (item.kind == one.kind && others.contains(one.name));
    }
    bool affects(const model::ItemRef &one) const
    {
        return isAbout(one) || (one.kind == u"instances" && hosts.contains(one.name));
    }
    QStringList names() const { return QStringList{item.name} + others; }
    bool isProblem() const { return level <= Level::Warning; }
    /// Identifies it from one day to the next.
    QString key() const { return id + u' ' + item.kind + u' ' + item.name; }
    QJsonObject toJson() const;

    bool operator==(const Attention &) const = default;
};

/// Everything but the budget and the advice.
QList<Attention> findAttention(const Facts &facts, const QList<DeployedRow> &rows,
                               const QList<PersonRow> &people);

} // namespace csis::overview
