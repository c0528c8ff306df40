// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/place.h"

// What the plan of a root module does about an apply that did not finish.
namespace csis::aws {

/// The key in a root module's entry of applied.yaml that says so.
inline constexpr QLatin1StringView unfinishedKey{"unfinished"};

bool isLastApplyUnfinished(const meta::MetaState &meta, const QString &root);

/// The addresses of what a state has for a storage whose volume, file system or bucket it lacks. They hold no
/// data, and serve none.
QStringList abandonedParts(const meta::MetaState &meta, const QString &storage);

/// Whether the root module needs a plan even if it has no items.
bool hasUnfinishedWork(const Scope &scope, const QString &root);

/// Allows the deletion of tainted resources and of abandoned parts, and adds that of the strays among the
/// scope's leftovers.
void addUnfinishedWork(terraform::GatedRoot &gated, const Scope &scope);

} // namespace csis::aws
