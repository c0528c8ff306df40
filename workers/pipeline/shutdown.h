// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/guards.h"
#include "workers/pipeline/remains.h"
#include "workers/runs/machines.h"
#include "workers/runs/runsession.h"

namespace csis::runs {

/// The arguments of `destroy`.
struct ShutdownRequest
{
    TreeOptions tree;
    bool planOnly = false;
    bool asks = true;
    bool keepsBootstrap = false;
    bool deletesState = false;
    int lockTimeoutSeconds = 120;
    QList<gate::GuardSanction> allowedChanges;
    QStringList discarded; ///< the IDs of unrecorded instances and volumes
    QStringList releasedLocks;
};

/// `destroy`: deletes a project's instances and storages, then its images, then what bootstrap created. Each
/// step starts from what exists, so any checkout continues an interrupted shutdown by repeating it.
class Shutdown
{
public:
    /// The events of `channels` are those of the run that deletes the instances and storages.
    Shutdown(ShutdownRequest request, Channels channels)
        : m_request(std::move(request)), m_channels(std::move(channels))
    {
    }

    Result<void> run();
    void stop();
    /// Nothing if the run ended before it had deleted the instances and storages.
    const std::optional<Remains> &remains() const { return m_remains; }

private:
    Result<void> load();
    Result<void> deleteResources();
    Result<void> deleteImages();
    Result<void> removeBootstrap(const model::AwsRuntime &runtime);
    Result<void> emptyStateBuckets(const model::AwsRuntime &runtime) const;
    Result<void> take(const CommandAnswer &answer) const;
    QString conceal(const QString &text) const;

    ShutdownRequest m_request;
    Channels m_channels;
    LoadedTree m_tree;
    std::stop_source m_stop;
    std::function<void()> m_stopStep;
    std::optional<Remains> m_remains;
};

} // namespace csis::runs
