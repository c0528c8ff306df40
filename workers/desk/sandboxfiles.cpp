// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/sandboxfiles.h"

#include "core/lifecycle/moves.h"
#include "core/lifecycle/runscope.h"
#include "core/lifecycle/sandboxed.h"
#include "workers/files/storedfiles.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::desk {

bool hasSandboxFiles(const QString &project)
{
    return QDir(project).exists(lifecycle::sandboxFolder + u"/generated"_s);
}

QList<lifecycle::ComparedFile> compareSandboxFiles(const rules::Verdict &verdict)
{
    constexpr qint64 largestFile = 4 << 20;
    const config::ConfigurationPtr configuration = lifecycle::sandboxed(*verdict.loaded.configuration);
    lifecycle::RunOptions options = verdict.run;
    options.lifecycles.clear();
    for (const lifecycle::LifecycleEmission &part : verdict.emission.lifecycles)
        options.lifecycles.append(part.lifecycle);
    lifecycle::OnDisk stored =
        files::storedFiles(configuration->root, {configuration->settings.generationDirectory}, largestFile);
    if (verdict.onDisk) // has the sandbox's meta-state
        stored.files.insert(*verdict.onDisk);
    stored.unreadable.insert(verdict.unreadable);
    const meta::MetaState meta = lifecycle::withDeclaredMoves(*configuration, verdict.meta);
    return lifecycle::compare(lifecycle::PreviewEmitter().emit(*configuration, meta, options), stored.files,
                              stored.unreadable);
}

} // namespace csis::desk
