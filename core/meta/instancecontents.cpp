// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/instancecontents.h"

using namespace Qt::StringLiterals;

namespace csis::meta {

InstanceContents InstanceContents::decode(const yaml::Record &record)
{
    InstanceContents contents;
    contents.instance = record[u"instance"_s].text();
    contents.fetchesAccounts = record[u"fetches_accounts"_s].boolean();
    contents.hasReconciler = record[u"reconciler"_s].boolean();
    contents.report = InstanceReport::decode(record[u"report"_s]);
    for (const yaml::Record &entry : record[u"upkeep"_s].list())
        contents.upkeep.append(entry.text());
    contents.managesAccounts = record[u"accounts"_s].isMap();
    for (const auto &[name, entry] : record[u"accounts"_s].map()) {
        AccountRecord account{entry[u"settings"_s].text(), entry[u"sudo"_s].boolean(), {}};
        for (const yaml::Record &key : entry[u"keys"_s].list())
            account.keys.append(key.text());
        contents.accounts.insert(name, account);
    }
    for (const auto &[name, entry] : record[u"file_systems"_s].map())
        contents.fileSystems.insert(name, {entry[u"volume"_s].text(), entry[u"size"_s].text()});
    return contents;
}

yaml::Record InstanceContents::encode() const
{
    using Map = yaml::Record::Map;
    if (instance.isEmpty())
        return {};
    Map accountEntries;
    for (const auto &[name, account] : accounts.asKeyValueRange())
        accountEntries.emplace(
            name, Map{{u"settings"_s, account.settings},
                      {u"sudo"_s, account.sudo},
                      {u"keys"_s, yaml::Record::List(account.keys.begin(), account.keys.end())}});
    Map fileSystemEntries;
    for (const auto &[name, fileSystem] : fileSystems.asKeyValueRange())
        fileSystemEntries.emplace(name, Map{{u"volume"_s, fileSystem.volume}, {u"size"_s, fileSystem.size}});
    Map record{{u"instance"_s, instance},
               {u"file_systems"_s, fileSystemEntries},
               {u"fetches_accounts"_s, fetchesAccounts}};
    if (managesAccounts)
        record.emplace(u"accounts"_s, accountEntries);
    if (hasReconciler)
        record.emplace(u"reconciler"_s, true);
    if (!upkeep.isEmpty())
        record.emplace(u"upkeep"_s, yaml::Record::List(upkeep.begin(), upkeep.end()));
    if (!report.time.isEmpty())
        record.emplace(u"report"_s, report.encode());
    return record;
}

} // namespace csis::meta
