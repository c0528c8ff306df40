// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/accountchanges.h"

#include "core/aws/recordedsettings.h"
#include "core/lifecycle/appliedsettings.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {

QList<SettingChange> publicChanges(const config::Configuration &configuration,
                                   const meta::PreparedAccount &before, const meta::PreparedAccount &after)
{
    QList<SettingChange> changes = aws::changesBetween(before, after);
    for (SettingChange &change : changes) {
        for (QString *value : {&change.before, &change.after, &change.owner}) {
            if (aws::hasEncryptedPart(*value) || !isPublicSetting(configuration, *value))
                *value = hiddenValue;
        }
    }
    return changes;
}

QList<SettingChange> accountChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                                    const model::AwsRuntime &runtime)
{
    const meta::PreparedAccount recorded = aws::recordedAccount(configuration, meta, runtime.name);
    // Without an identity, the encrypted values cannot be compared.
    if (recorded.isEmpty() || (configuration.opened && !configuration.opened->unopened.isEmpty()))
        return {};
    aws::BootstrapInputs needs = aws::bootstrapNeeds(configuration, runtime);
    if (needs.lacksAccountId) // the names of its buckets are placeholders
        needs.stateBuckets.clear();
    QList<SettingChange> changes = publicChanges(configuration, recorded, aws::withNeeds(recorded, needs));
    changes.removeIf(
        [&](const SettingChange &one) { return needs.lacksAccountId && one.key == "storages"_L1; });
    return changes;
}

meta::PreparedAccount nextAccount(const config::Configuration &configuration,
                                  const meta::PreparedAccount &before, meta::PreparedAccount after,
                                  const Author &author)
{
    after.revision = before.revision + 1;
    after.run = author.occasion.run;
    after.at = author.occasion.at;
    after.who = author.who;
    after.commit = author.commit;
    after.isUnseen = false;
    const QList<meta::Grant> granted = aws::roleGrants(after);
    for (const meta::Revocation &revocation : std::exchange(after.revoked, {})) {
        if (aws::coversGrant(granted, revocation))
            after.restored.insert(revocation.user, after.at);
        else
            after.revoked.append(revocation);
    }
    for (const meta::Grant &had : aws::roleGrants(before)) {
        // A block would have to print the secret. The check for unseen changes covers such access.
        const QString names = had.user + u' ' + had.group;
        if (aws::coversGrant(granted, had) || aws::hasEncryptedPart(names) ||
            !isPublicValue(configuration, had.user) || !isPublicValue(configuration, had.group))
            continue;
        after.revoked.removeIf([&](const meta::Grant &earlier) { return earlier == had; });
        after.revoked.append(
            {had, after.run, after.at, after.who, after.commit, after.restored.value(had.user)});
    }
    return after;
}

QString describeAccountChange(const meta::PreparedAccount &account)
{
    return QCoreApplication::translate(
               "csis::lifecycle", "the roles, endpoints or budget of the account were changed (%1, by %2)")
        .arg(account.at, account.who);
}

yaml::Record withNewestAccount(yaml::Record share, const yaml::Record &stored, const meta::MetaState &meta,
                               const QString &runtime)
{
    const yaml::Record &theirs = stored[meta::accountsSection][runtime];
    yaml::Record entry = sealedFiles(meta)[meta::file::applied][meta::accountsSection][runtime];
    entry.remove(u"unseen"_s);
    if (theirs.isMap() && !meta::preparedAccounts(meta).value(runtime).isNewerThan(
                              meta::preparedAccounts(stored).value(runtime)))
        entry = theirs;
    return entry.isMap() ? meta::withAccount(std::move(share), runtime, entry) : share;
}

} // namespace csis::lifecycle
