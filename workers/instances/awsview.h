// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/accountview.h"
#include "workers/runs/machines.h"

#include <map>

namespace csis::runs {

/// What AWS reports about a project. It signs in on first use, once for each account and region, and always
/// where a root module was applied, whatever the configuration says now. Every call may block.
class AwsView
{
public:
    explicit AwsView(LoadedTree tree) : m_tree(std::move(tree)) {}
    /// For a check that nobody should wait long for. `environment` is that of the target already.
    AwsView(LoadedTree tree, const QProcessEnvironment &environment)
        : m_tree(std::move(tree)), m_environment(environment)
    {
    }

    const LoadedTree &tree() const { return m_tree; }

    /// The entry of an instance, or a stand-in for one that is only recorded. Null if it is neither.
    const model::Instance *instance(const QString &name);
    /// The root module that has the item, or will have it.
    QString rootOf(const model::ItemRef &item) const;
    /// Null if the root module has no AWS runtime, and was never applied.
    const model::AwsRuntime *runtimeOf(const QString &root);

    /// Errors: "account.wrong", "machine.unknown", those of cloud::clientOf.
    Result<cloud::AccountView *> account(const QString &root);
    Result<cloud::AccountView *> accountOfRuntime(const QString &name);
    Result<cloud::AwsClient> client(const QString &root);

private:
    /// One account and region.
    struct Place
    {
        model::AwsRuntime runtime;
        std::optional<Result<std::unique_ptr<cloud::AccountView>>> account = {};
    };

    Place *placeOf(const QString &root);
    Place &placeAt(const model::AwsRuntime &runtime);
    Result<cloud::AccountView *> signIn(Place &place, const QStringList &roots);

    LoadedTree m_tree;
    std::optional<QProcessEnvironment> m_environment;
    std::map<QStringList, Place> m_places;
    std::map<QString, model::Instance> m_undeclared;
};

} // namespace csis::runs
