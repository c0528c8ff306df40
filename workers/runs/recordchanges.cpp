// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/recordchanges.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/lifecycle/moves.h"
#include "workers/files/system.h"
#include "workers/runs/recordstore.h"
#include "workers/runs/sandboxrecords.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

CommandAnswer changeRecords(const TreeOptions &options, const RecordWork &change)
{
    const Clock::Instant started = files::SystemClock().now();
    Result<LoadedTree> tree = loadTree(options, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    return changeRecords(*tree, options.root, {runId(started), recordTime()}, change);
}

CommandAnswer changeRecords(LoadedTree &tree, const QString &root, const lifecycle::Occasion &occasion, const RecordWork &change)
{
    const Result<RecordStore> store = RecordStore::take(root, tree.target);
    if (!store)
        return {1, {}, {store.error().message}};
    const meta::Read records = store->read(tree.configuration);
    if (hasErrors(records.diagnostics))
        return {1, {}, {records.diagnostics.first().message}};
    const auto moved = lifecycle::movedFiles(records.state, lifecycle::declaredMoves(*tree.configuration, records.state));
    for (const auto &[file, bytes] : moved) {
        if (const RecordStore::Written written = store->write(file, bytes); !written.refused.isEmpty())
            return {1, {}, {written.refused}};
    }
    tree.meta = moved.isEmpty() ? records.state : store->read(tree.configuration).state;
    const Result<operations::RecordChange> made = change(tree, occasion);
    if (!made) {
        const bool isUsage = made.error().id == "forget.declared"_L1 || made.error().id == "release.unknown"_L1;
        return {isUsage ? 2 : 1, {}, {made.error().message}};
    }
    for (const auto &[file, bytes] : made->files.asKeyValueRange()) {
        if (const RecordStore::Written written = store->write(file, bytes); !written.refused.isEmpty())
            return {1, {}, {written.refused}};
    }
    return {0, made->lines, {}};
}

CommandAnswer upgradePin(const TreeOptions &options, const operations::Upgrade &upgrade)
{
    return changeRecords(options, [&](const LoadedTree &tree, const lifecycle::Occasion &occasion) {
        return operations::upgrade(*tree.configuration, tree.meta, upgrade, occasion.run);
    });
}

CommandAnswer forgetInstance(const TreeOptions &options, const QString &instance)
{
    return changeRecords(options, [&](const LoadedTree &tree, const lifecycle::Occasion &occasion) {
        return operations::forgetInstance(*tree.configuration, tree.meta, safeName(instance), occasion);
    });
}

Result<meta::MetaState> recordsForRelease(const LoadedTree &tree)
{
    meta::MetaState records = tree.meta;
    if (tree.target != Target::Cloud)
        return records;
    if (findSandboxRecords(tree.configuration->root).sandbox.contains(meta::file::imageTests))
        return failureWith(u"release.refused"_s, tr("release refused: meta-state has image tests that the sandbox simulated. Run `%1` first.")
                                        .arg(mention(Remedies::moveSandboxRecords())), {{}, {Remedies::moveSandboxRecords()}});
    yaml::Record::Map builds = records.files.value(meta::file::imageTests)[u"builds"_s].map();
    std::erase_if(builds, [](const auto &build) { return build.second[u"simulated"_s].boolean(); });
    records.files[meta::file::imageTests].set(u"builds"_s, builds);
    return records;
}

RecordWork releaseWork(const operations::Release &release)
{
    return [release](const LoadedTree &tree, const lifecycle::Occasion &occasion) {
        return recordsForRelease(tree).and_then([&](const meta::MetaState &records) { return operations::release(*tree.configuration, records, release, occasion.run); });
    };
}

CommandAnswer releaseBuild(const TreeOptions &options, const operations::Release &release)
{
    return changeRecords(options, releaseWork(release));
}

} // namespace csis::runs
