// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

#include <QCoreApplication>

namespace csis::runreview {

/// Whether the resource is the storage or instance itself, unlike an attachment or a policy.
bool holdsData(const gate::Change &change);

/// What the gate found, by item and without addresses.
class GateText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::GateText)

public:
    /// As in "Gate passed: deletes only scratch, which you requested." Empty until a plan was evaluated.
    static QString result(const Review &review);
    /// Each deletion, replacement and widened access, with what allowed or blocked it.
    static QStringList findings(const Review &review);
    /// Why a project's plan is blocked. `change` is the one at the block's address, if there is one.
    static QString cause(const gate::Block &block, const events::Change &change, const model::ItemRef &item);
    /// The gate's own text is always in English, because scripts read it.
    static QString consequence(const gate::Loss &loss);
    /// The same for a line of its own, with a capital letter and a period.
    static QString consequenceSentence(const gate::Loss &loss);
    /// What a resource is for the item that has it, as in "its schedule".
    static QString part(const QString &type, const QString &address);

private:
    static QString passed(const Review &review);
    static QString blocked(const Review &review);
    static QString evidence(const Review &review, const ItemChanges &item, const events::Change &change);
    static QString destroyCause(const events::Change &change, const model::ItemRef &item);
};

} // namespace csis::runreview
