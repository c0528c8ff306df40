// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountrecord.h"

#include "core/lifecycle/accountchanges.h"
#include "workers/pipeline/applyrecorder.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<void> saveAccount(RunContext &run, const QString &runtime, const meta::PreparedAccount &account)
{
    return run.changeRecord(meta::file::applied, [&] {
        return yaml::writeRecord(meta::withAccount(run.tree.meta.files.value(meta::file::applied), runtime,
                                                   aws::withoutSecrets(account, *run.emitted)));
    });
}

Result<void> recordAccountChange(RunContext &run, const QString &runtime, const meta::PreparedAccount &before,
                                 const meta::PreparedAccount &after)
{
    return saveAccount(run, runtime,
                       lifecycle::nextAccount(*run.emitted, before, after, authorOf(run.id, run.commit)));
}

void shareAccounts(RunContext &run)
{
    const QMap<QString, meta::PreparedAccount> accounts = meta::preparedAccounts(run.tree.meta);
    for (const auto &[runtime, account] : accounts.asKeyValueRange()) {
        const lifecycle::Root *carrier = nullptr;
        bool isShared = false;
        // Endpoints are removed after the instances' apply, too late for that to take the record along.
        const qsizetype changedAt =
            run.progress.roots.lastIndexOf(aws::accountItem(*run.emitted, runtime).name);

        for (const auto &backend : std::as_const(run.backends)) {
            const lifecycle::Root &root = backend->root();
            if (root.runtime != runtime || !run.sharedRecords.contains(root.name))
                continue;
            const auto stored =
                meta::preparedAccounts(run.sharedRecords[root.name].files[meta::file::applied]);
            isShared |= run.progress.roots.lastIndexOf(root.name) > changedAt ||
                        (stored.contains(runtime) && !account.isNewerThan(stored[runtime]));
            carrier = carrier ? carrier : &root;
        }
        if (isShared || !carrier)
            continue;
        if (const Result<void> shared = ApplyRecorder(run, *carrier).shareBetweenApplies(); !shared)
            run.warn(
                Notice::NotRecorded,
                tr("the backend has no record of the account's settings yet, so apply again from here: %1")
                    .arg(shared.error().message));
    }
}

} // namespace csis::runs
