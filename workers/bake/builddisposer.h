// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/disposal.h"
#include "workers/runs/machines.h"

#include <map>

namespace csis::runs {

/// A client for the account that holds a runtime's AMIs. Fails for any other account, where they would seem
/// to be gone.
Result<cloud::AwsClient> imageClient(const LoadedTree &tree, const QString &runtime,
                                     const QProcessEnvironment &environment);

/// "ami-1 (workbench@aws-ohio)"
QString buildLabel(const operations::Disposable &build);

/// Deletes builds for `dispose image` and the `retention` lifecycle. Every call may block.
class BuildDisposer
{
public:
    BuildDisposer(LoadedTree tree, QProcessEnvironment environment);

    /// Asks AWS and the backends what uses the builds that meta-state would let go, and plans without those.
    /// Any failed request is an error. The release tags of `untagged` are about to be removed.
    Result<operations::DisposalPlan> plan(const operations::Disposal &disposal,
                                          const QStringList &untagged = {}, const std::stop_token &stop = {});
    /// The AMI as plan() found it; nothing if it no longer exists.
    std::optional<live::OwnImage> image(const operations::Disposable &build) const;
    /// Deletes a build of the last plan, its snapshots and its record.
    CommandAnswer remove(const operations::Disposable &build, const QString &run);

private:
    struct Account
    {
        cloud::AwsClient client;
        operations::ImageUsers users;
    };

    Result<void> survey(const operations::Disposable &build, const std::stop_token &stop);
    Result<operations::BuildUses> readBackends(const std::stop_token &stop) const;

    LoadedTree m_tree;
    QProcessEnvironment m_environment;
    std::map<QString, Account> m_accounts; ///< by runtime
};

/// `dispose image`. With `dryRun` it lists the builds by meta-state alone.
CommandAnswer disposeImages(const TreeOptions &options, const operations::Disposal &disposal, bool dryRun,
                            const QProcessEnvironment &caller);

} // namespace csis::runs
