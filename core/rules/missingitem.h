// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"
#include "core/model/item.h"

namespace csis::rules {

/// Tells a person that a deployed instance or storage was not found in AWS, and the ways to go on.
/// `snapshot` is the newest one of a volume, if it has any. Empty for other kinds of items.
QString missingItemMessage(const model::ItemRef &item, const QString &snapshot);

QList<Remedy> missingItemRemedies(const model::ItemRef &item, const QString &snapshot);

} // namespace csis::rules
