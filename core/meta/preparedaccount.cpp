// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/preparedaccount.h"

#include "core/meta/fields.h"

namespace csis::meta {

QMap<QString, PreparedAccount> preparedAccounts(const yaml::Record &applied)
{
    return decode<QMap<QString, PreparedAccount>>(applied[accountsSection]);
}

QMap<QString, PreparedAccount> preparedAccounts(const MetaState &meta)
{
    return preparedAccounts(meta.files.value(file::applied));
}

yaml::Record withAccount(yaml::Record applied, const QString &runtime, const PreparedAccount &account)
{
    const yaml::Record entry = encode(account, applied[accountsSection][runtime]);
    return withAccount(std::move(applied), runtime, entry);
}

yaml::Record withAccount(yaml::Record applied, const QString &runtime, const yaml::Record &entry)
{
    yaml::Record accounts = applied[accountsSection];
    accounts.set(runtime, entry);
    applied.set(accountsSection, accounts);
    return applied;
}

} // namespace csis::meta
