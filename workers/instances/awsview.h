// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/machines.h"

#include <map>

namespace csis::runs {

/// What AWS reports about a project's instances and volumes. It asks on first use, once for each account and
/// region, and always where a root module was applied, whatever the configuration says now. Every call may
/// block.
class AwsView
{
public:
    explicit AwsView(LoadedTree tree) : m_tree(std::move(tree)) {}

    /// The entry of an instance, or a stand-in for one that is only recorded. Null if it is neither.
    const model::Instance *instance(const QString &name);
    /// The root module that has the item, or will have it.
    QString rootOf(const model::ItemRef &item) const;
    /// Null if the root module has no AWS runtime, and was never applied.
    const model::AwsRuntime *runtimeOf(const QString &root);

    /// Errors: "account.wrong", "machine.unknown", those of cloud::clientOf.
    Result<cloud::AwsClient> client(const QString &root);
    Result<QList<live::Machine>> machines(const QString &root);
    Result<QList<live::Resource>> volumes(const QString &root);

private:
    /// One account and region.
    struct Place
    {
        model::AwsRuntime runtime;
        std::optional<Result<cloud::AwsClient>> client = {};
        Result<live::CallerIdentity> identity = {};
        std::optional<Result<QList<live::Machine>>> machines = {};
        std::optional<Result<QList<live::Resource>>> volumes = {};
    };

    Place *placeOf(const QString &root);

    LoadedTree m_tree;
    std::map<QStringList, Place> m_places;
    std::map<QString, model::Instance> m_undeclared;
};

} // namespace csis::runs
