// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountrecord.h"

#include "core/lifecycle/accountchanges.h"
#include "workers/pipeline/applyrecorder.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

Result<void> saveAccount(Checkout &checkout, const QString &runtime, const meta::PreparedAccount &account)
{
    return checkout.changeRecord(meta::file::applied, [&] {
        return yaml::writeRecord(meta::withAccount(checkout.meta().files.value(meta::file::applied), runtime,
                                                   aws::withoutSecrets(account, checkout.emitted())));
    });
}

Result<void> recordAccountChange(Checkout &checkout, const QString &commit, const QString &runtime,
                                 const meta::PreparedAccount &before, const meta::PreparedAccount &after)
{
    return saveAccount(
        checkout, runtime,
        lifecycle::nextAccount(checkout.emitted(), before, after, authorOf(checkout.session.id, commit)));
}

void shareAccounts(Checkout &checkout, const Decided &decided, const QStringList &appliedRoots)
{
    const QMap<QString, meta::PreparedAccount> accounts = meta::preparedAccounts(checkout.meta());
    for (const auto &[runtime, account] : accounts.asKeyValueRange()) {
        const lifecycle::Root *carrier = nullptr;
        bool isShared = false;
        // Endpoints are removed after the instances' apply, too late for that to take the record along.
        const qsizetype changedAt =
            appliedRoots.lastIndexOf(aws::accountItem(checkout.emitted(), runtime).name);

        for (const auto &backend : decided.observed.backends) {
            const lifecycle::Root &root = backend->root();
            if (root.runtime != runtime || !decided.observed.sharedRecords.contains(root.name))
                continue;
            const auto stored =
                meta::preparedAccounts(decided.observed.sharedRecords[root.name].files[meta::file::applied]);
            isShared |= appliedRoots.lastIndexOf(root.name) > changedAt ||
                        (stored.contains(runtime) && !account.isNewerThan(stored[runtime]));
            carrier = carrier ? carrier : &root;
        }
        if (isShared || !carrier)
            continue;
        if (const Result<void> shared =
                ApplyRecorder(checkout, decided.observed, decided, *carrier).shareBetweenApplies();
            !shared)
            checkout.session.warn(
                Notice::NotRecorded,
                tr("the backend has no record of the account's settings yet, so apply again from here: %1")
                    .arg(shared.error().message));
    }
}

} // namespace csis::runs
