// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/planview.h"
#include "core/stateless/records.h"

// An untagged resource that the provider would name at random gets a name with a suffix that is derived from
// its address, so that a later run finds it. A record identifies it too, so a recorded name stays.
namespace csis::stateless {

/// The suffixes that replace the derived ones, by address. An empty one leaves the name to the configuration.
using NameSuffixes = QMap<QString, QString>;

/// `view` is the latest plan, if there is one. It shows the moves, and was made with `earlier`.
NameSuffixes keptSuffixes(const QList<Seed> &seeds, const PlanView &view, const NameSuffixes &earlier);

/// For an import without a record store: the resources of the state that a derived name would not find.
QList<Error> checkImportedNames(const Records &imported, const PlanView &view);

/// For an export: what plain OpenTofu would do about the derived names, and the edit that prevents it.
QStringList exportedNameNotes(const PlanView &view);

} // namespace csis::stateless
