// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/accountsettings.h"

#include "core/aws/place.h"
#include "core/aws/serviceroles.h"
#include "core/config/runtimes.h"
#include "core/secrets/opener.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

using AccountSettings = meta::PreparedAccount::Settings;

constexpr std::array accessKeys{std::pair{"access.read"_L1, &model::Access::read},
                                std::pair{"access.write"_L1, &model::Access::write},
                                std::pair{"access.policies"_L1, &model::Access::policies}};

// The order of a list means nothing to AWS.
void setList(AccountSettings &settings, const QString &key, QStringList entries)
{
    entries.sort();
    entries.removeDuplicates();
    if (entries.isEmpty())
        settings.remove(key);
    else
        settings.insert(key, listValue(entries));
}

QStringList s3Urls(QStringList locations)
{
    for (QString &location : locations)
        location.prepend("s3://"_L1);
    return locations;
}

void compareSettings(QList<SettingChange> &changes, const AccountSettings &before,
                     const AccountSettings &after, const QString &role = {})
{
    QStringList keys = before.keys() + after.keys();
    keys.sort();
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys)) {
        const QString old = before.value(key, unsetValue);
        const QString now = after.value(key, unsetValue);
        if (old != now)
            changes.append(
                {key, old, now, role.isEmpty() ? Consequence::InPlace : Consequence::Access, role});
    }
}

// Calls `convert` for each value, and for each entry of a list.
void convertValues(meta::PreparedAccount &account, const std::function<QString(const QString &)> &convert)
{
    const auto convertAll = [&](AccountSettings &settings) {
        for (const auto &[key, value] : settings.asKeyValueRange()) {
            QStringList entries = key.startsWith("tags."_L1) ? QStringList() : entriesOfListValue(value);
            std::ranges::transform(entries, entries.begin(), convert);
            entries.sort();
            value = entries.isEmpty() ? convert(value) : listValue(entries);
        }
    };
    convertAll(account.settings);
    std::ranges::for_each(account.roles, convertAll);
    std::ranges::transform(account.unmanaged, account.unmanaged.begin(), convert);
    const auto roles = std::exchange(account.roles, {});
    for (const auto &[role, settings] : roles.asKeyValueRange())
        account.roles.insert(convert(role), settings);
}

} // namespace

model::ItemRef accountItem(const config::Configuration &configuration, const QString &runtime)
{
    using enum config::BuilderClass;
    QString name = config::awsRuntimes(configuration).size() > 1 ? u"account-"_s + runtime : u"account"_s;
    while (std::ranges::any_of(std::array{Storage, Instance, Group, User},
                               [&](auto kind) { return configuration.builder(kind, name) != nullptr; }))
        name += u'_';
    return {accountsKind, name};
}

QList<const model::AwsRuntime *> accountRuntimes(const config::Configuration &configuration)
{
    using enum config::BuilderClass;
    QList<const model::AwsRuntime *> runtimes;
    for (const config::BuilderPtr &builder :
         configuration.builders.value(Storage) + configuration.builders.value(Instance)) {
        const model::AwsRuntime *runtime = runtimeOf(configuration, *builder);
        if (runtime && runtime->networking && !runtimes.contains(runtime))
            runtimes.append(runtime);
    }
    return runtimes;
}

meta::PreparedAccount withNeeds(const meta::PreparedAccount &before, const BootstrapInputs &needs)
{
    meta::PreparedAccount after = before;
    after.settings.clear();
    after.roles.clear();
    if (!before.project.isEmpty())
        after.project = needs.project;
    bool hasRoles = false;
    bool hasResources = needs.budget.has_value();
    const auto add = [&](const QString &key, QStringList names, bool areRoles) {
        names += entriesOfListValue(before.settings.value(key));
        const bool isManaged =
            std::ranges::any_of(names, [&](const QString &name) { return !before.unmanaged.contains(name); });
        hasRoles |= isManaged && areRoles;
        hasResources |= isManaged;
        setList(after.settings, key, names);
    };
    add(u"state"_s, needs.stateBuckets, false);
    add(u"instance_profile"_s, needs.instanceProfiles.keys(), true);
    add(u"backup"_s, needs.serviceRoles.keys(backupsPurpose), true);
    add(u"schedule"_s, needs.serviceRoles.keys(schedulesPurpose), true);
    setList(after.settings, u"internet"_s, needs.interfaceEndpoints);
    if (hasRoles && !needs.boundary.isEmpty())
        after.settings.insert(u"permissions_boundary"_s, needs.boundary);
    const model::Tags tags = hasResources ? needs.tags : model::Tags();
    for (const auto &[key, value] : tags.asKeyValueRange())
        after.settings.insert(u"tags."_s + key,
                              value.isEmpty() || value == unsetValue ? u"\"%1\""_s.arg(value) : value);
    if (needs.budget) {
        after.settings.insert(u"monthly_budget"_s, QString::number(needs.budget->dollars));
        setList(after.settings, u"budget_email"_s, needs.budget->emails);
    }
    for (const auto &[role, locations] : needs.instanceProfiles.asKeyValueRange()) {
        if (before.unmanaged.contains(role))
            continue;
        setList(after.roles[role], u"storages"_s, s3Urls(locations + needs.readableBuckets.value(role)));
        takeAccess(after, role, needs.access.value(role));
    }
    return after;
}

void takeAccess(meta::PreparedAccount &account, const QString &role, const model::Access &access)
{
    for (const auto &[key, member] : accessKeys) {
        QStringList entries = access.*member;
        if (member != &model::Access::policies) {
            std::ranges::transform(entries, entries.begin(), model::s3Location);
            entries = s3Urls(entries);
        }
        setList(account.roles[role], key, entries);
    }
    if (account.roles[role].isEmpty())
        account.roles.remove(role);
}

QList<SettingChange> changesBetween(const meta::PreparedAccount &before, const meta::PreparedAccount &after)
{
    QList<SettingChange> changes;
    QStringList roles = before.roles.keys() + after.roles.keys();
    roles.removeDuplicates();
    for (const QString &role : std::as_const(roles))
        compareSettings(changes, before.roles.value(role), after.roles.value(role), role);
    // With one role, its name tells the user nothing.
    if (entriesOfListValue(after.settings.value(u"instance_profile"_s)).size() == 1)
        std::ranges::for_each(changes, [](SettingChange &change) { change.owner.clear(); });
    compareSettings(changes, before.settings, after.settings);
    if (!before.project.isEmpty() && before.project != after.project)
        changes.append({u"id"_s, before.project, after.project, Consequence::InPlace});
    return changes;
}

meta::PreparedAccount recordedAccount(const config::Configuration &configuration, const meta::MetaState &meta,
                                      const QString &runtime)
{
    meta::PreparedAccount account = meta::preparedAccounts(meta).value(runtime);
    if (configuration.opened)
        convertValues(account, [&](const QString &value) { return configuration.opened->clear(value); });
    return account;
}

// A name can have a secret as one of its parts, as a bucket's has the account's ID.
meta::PreparedAccount withoutSecrets(meta::PreparedAccount account,
                                     const config::Configuration &configuration)
{
    const auto &opened = configuration.opened;
    if (!opened)
        return account;
    convertValues(account, [&](QString value) {
        if (const QString whole = opened->texts.key(value); !whole.isEmpty())
            return whole;
        for (const QString &secret : opened->hidden) {
            if (const QString marker = opened->texts.key(secret);
                !marker.isEmpty() && opened->conceal(value) != value)
                value.replace(secret, marker);
        }
        return opened->conceal(value);
    });
    return account;
}

QList<meta::Grant> roleGrants(const meta::PreparedAccount &account)
{
    QList<meta::Grant> grants;
    for (const auto &[role, settings] : account.roles.asKeyValueRange()) {
        for (const auto &[key, member] : accessKeys) {
            for (const QString &entry : entriesOfListValue(settings.value(key)))
                grants.append({entry, key, role});
        }
    }
    return grants;
}

bool isRoleGrant(const meta::Grant &grant)
{
    return grant.what.startsWith("access."_L1);
}

bool coversGrant(const QList<meta::Grant> &granted, const meta::Grant &grant)
{
    return std::ranges::any_of(granted, [&](const meta::Grant &one) {
        return one.group == grant.group &&
               (one.user == grant.user || grant.user.startsWith(one.user + u'/')) &&
               (one.what == grant.what || (one.what == "access.write"_L1 && grant.what == "access.read"_L1));
    });
}

} // namespace csis::aws
