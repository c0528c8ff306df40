// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/guards.h"
#include "core/operations/drift.h"
#include "workers/runs/machines.h"

namespace csis::runs {

/// Asks the accounts for the untracked resources of some items.
Result<QList<operations::Untracked>> askUntracked(const LoadedTree &tree, const QList<model::ItemRef> &items, const QProcessEnvironment &environment);

/// The state query of a run: with `contact` the accounts are asked, else the records are compared with each other, and what an
/// older report says of the accounts stays. Writes the report and leaves it in `tree`; what cannot be written is an error.
/// A missing resource is not hard drift when `allowed` lets the run create it again.
Result<operations::StateReport> queryState(LoadedTree &tree, const QString &run, const QProcessEnvironment &environment, bool contact,
                                           const QList<gate::GuardSanction> &allowed = {});

/// Asks AWS anew whether all resources of a root module are as its last apply left them.
bool isAsApplied(const LoadedTree &tree, const QProcessEnvironment &environment, const QString &root);

struct StateRequest {
    TreeOptions tree;
    bool strict = false;
    operations::Import import;
    bool writesReport = true; ///< of a query
};
/// `state query`: prints the report; exit 1 on hard drift, and with `strict` on any, on what could not be asked and on a
/// session that ends before a run would.
CommandAnswer stateQuery(const StateRequest &request, const QProcessEnvironment &environment, QJsonObject *json = nullptr);
/// `state import`: records what the accounts have and no record names.
CommandAnswer stateImport(const StateRequest &request, const QProcessEnvironment &environment);

/// See operations::findUnrecorded().
Result<QList<operations::Untracked>> askUnrecorded(const LoadedTree &tree);

} // namespace csis::runs
