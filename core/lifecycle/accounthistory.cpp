// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/accounthistory.h"

#include "core/aws/addresses.h"
#include "core/aws/grants.h"
#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <algorithm>

namespace csis::lifecycle {

void AccountHistory::add(const meta::MetaState &meta)
{
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta)) {
        for (const QStringList &names : root.uids) {
            for (const QString &name : names)
                m_accounts.insert(name, m_accounts.value(name));
        }
        QSet<std::pair<QString, QString>> endings; // the user and the run
        for (const meta::Revocation &one : root.revoked) {
            if (one.what != aws::loginGrant || !one.instance.isEmpty())
                continue;
            endings.insert({one.user, one.run});
            m_accounts[one.user].isRevoked = m_accounts[one.user].hasKnownKeys = true;
        }
        for (const meta::Revocation &one : root.revoked) {
            if (one.what == aws::loginGrant || one.what == aws::sudoGrant)
                continue;
            m_accounts[one.user].keys.insert(one.what);
            if (endings.contains({one.user, one.run}))
                m_accounts[one.user].lastKeys.insert(one.what);
        }
    }
    const meta::Resources resources(meta);
    for (const QString &instance : meta.launchParams.keys()) {
        const meta::InstanceContents contents = resources.find(aws::instancesKind, instance).contents;
        for (const auto &[name, record] : contents.accounts.asKeyValueRange()) {
            Account &account = m_accounts[name];
            const QSet<QString> keys(record.keys.begin(), record.keys.end());
            account.hasKnownKeys = true;
            account.keys += keys;
            // An update that has failed leaves the keys that it was meant to install in this record.
            if (!account.isRevoked)
                account.lastKeys += keys;
        }
    }
}

QStringList AccountHistory::holdersOf(const QString &key) const
{
    const QString digest = aws::keyDigest(key);
    QStringList names;
    for (const auto &[name, account] : m_accounts.asKeyValueRange()) {
        if (account.keys.contains(digest))
            names.append(name);
    }
    names.sort();
    return names;
}

bool AccountHistory::mayBeSomeoneElse(const QString &name, const QStringList &keys) const
{
    const auto account = m_accounts.constFind(name);
    if (account == m_accounts.cend() || (account->hasKnownKeys && account->keys.isEmpty()))
        return false;
    const QSet<QString> &known = account->lastKeys.isEmpty() ? account->keys : account->lastKeys;
    return std::ranges::none_of(
        keys, [&](const QString &key) { return known.contains(aws::keyDigest(key.simplified())); });
}

} // namespace csis::lifecycle
