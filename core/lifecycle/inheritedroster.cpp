// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/inheritedroster.h"

#include "core/aws/addresses.h"
#include "core/aws/firstboot.h"
#include "core/aws/recordedsettings.h"
#include "core/identity/accounts.h"
#include "core/meta/resources.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

// It is a stock image or one of our bakes, so its accounts are not part of the AMI.
bool hasOwnImage(const meta::MetaState &meta, const meta::LaunchParameters &launch)
{
    return std::ranges::any_of(meta.lineage, [&](const meta::BuildRecord &build) {
        return build.series == launch.image &&
               (aws::originOf(build) == "stock"_L1 || build.raw.has(u"fingerprint_scheme"_s));
    });
}

} // namespace

bool hasForeignImage(const meta::MetaState &meta, const meta::LaunchParameters &launch)
{
    return std::ranges::any_of(meta.lineage, [&](const meta::BuildRecord &build) {
        return build.series == launch.image && aws::isForeignBake(build);
    });
}

InheritedRoster InheritedRoster::of(const meta::MetaState &meta, const QString &group)
{
    const auto isUnmanaged = [&](const auto &instance) {
        const auto &[name, launch] = instance;
        return launch.launched && launch.group == group && launch.identityType != "okta"_L1 &&
               (hasForeignImage(meta, launch) || !hasOwnImage(meta, launch)) &&
               !meta::Resources(meta).find(aws::instancesKind, name).contents.managesAccounts;
    };
    if (std::ranges::none_of(meta.launchParams.asKeyValueRange(), isUnmanaged))
        return {};
    const yaml::Record &entry = meta.identity[u"groups"_s][group];
    const yaml::Record &lists = entry.has(u"inherited"_s) ? entry[u"inherited"_s] : entry;
    InheritedRoster roster;
    for (const yaml::Record &name : lists[u"admins"_s].list())
        roster.admins.append(name.text());
    roster.members = roster.admins;
    for (const yaml::Record &name : lists[u"members"_s].list())
        roster.members.append(name.text());
    roster.members.removeDuplicates();
    return roster;
}

QStringList InheritedRoster::revokedIn(const config::Configuration &configuration,
                                       const model::Group &group) const
{
    QStringList names = members;
    for (const identity::Account &account : identity::accountsOf(configuration, group)) {
        if (account.admin || !admins.contains(account.user->name))
            names.removeAll(account.user->name);
    }
    names.removeIf([&](const QString &name) {
        const model::User *user = configuration.user(name);
        return aws::hasEncryptedPart(name) || (user && user->managed == false);
    });
    return names;
}

bool InheritedRoster::isWithin(const identity::Roster &roster) const
{
    const auto isAdmin = [&](const QString &name) { return roster.admins.contains(name); };
    return std::ranges::all_of(admins, isAdmin) && std::ranges::all_of(members, [&](const QString &name) {
               return isAdmin(name) || roster.members.contains(name);
           });
}

yaml::Record InheritedRoster::record() const
{
    return yaml::Record::Map{{u"admins"_s, yaml::Record::List(admins.begin(), admins.end())},
                             {u"members"_s, yaml::Record::List(members.begin(), members.end())}};
}

} // namespace csis::lifecycle
