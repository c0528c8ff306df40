// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/review.h"

namespace csis::runreview {

/// What the plan of an item holds beyond its pending changes, such as the repair of a change made in AWS.
/// Each has its YAML key if there is one, and else the name of the attribute or resource. The review shows
/// these, and they ask again.
QList<SettingChange> unlistedChanges(const ItemChanges &planned, const events::PendingItem &listed);

/// Whether a rule of the gate finds only the wider access that the pending changes ask for.
bool isImpliedExposure(const QString &rule, const events::PendingItem &listed);

/// The YAML key whose value is exactly this attribute; empty if there is none.
QString keyOfAttribute(const ResourceChange &change, const QString &path);

} // namespace csis::runreview
