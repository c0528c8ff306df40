// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"

namespace csis::shell {

/// A root module as the views show it.
struct RootModule
{
    lifecycle::Root root;
    model::ItemRef builder;
    QString region;
    int changes = 0; ///< the number of its items with pending changes
    bool isInRun = true;
    bool isEdited = false; ///< `files` are no longer `unedited`
    QList<lifecycle::EmittedFile> files = {};
    /// From when the project was opened, or from the last apply or change of run configuration.
    QList<lifecycle::EmittedFile> unedited = {};
};

/// The root modules in the order of a run. While the project has errors, they are the last known ones.
struct RootModules
{
    QList<RootModule> list;
    QByteArray basis; ///< changes when the edits start over

    const RootModule *find(const model::ItemRef &builder) const;
    /// The names of those that have a line from this item.
    QStringList affectedBy(const model::ItemRef &item) const;
};

RootModules rootModulesOf(const rules::Verdict &verdict, const RootModules &before);

} // namespace csis::shell
