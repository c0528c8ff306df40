// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/accesstable.h"

#include "core/aws/addresses.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/instancegrants.h"
#include "core/aws/instanceroot.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

AccessTable::Instance accessOfInstance(const config::Configuration &configuration,
                                       const aws::InstanceView &view, const model::Access &ofRole)
{
    AccessTable::Instance instance{.name = view.name,
                                   .managesAccounts =
                                       view.firstBoot &&
                                       (view.group.isEmpty() || !view.firstBoot->accounts.group.isEmpty()),
                                   .hasDocker = view.docker,
                                   .unfiltered = view.isLive ? QStringList() : view.filters};
    for (const aws::Login &login : view.firstBoot ? view.firstBoot->accounts.logins : QList<aws::Login>())
        instance.logins.append(
            {login.name, login.sudo, !login.keys.isEmpty(), view.isLive ? login.until : QDate()});
    for (const aws::MountView &mount : view.mounts) {
        if (mount.bucket.isEmpty())
            instance.places.append(
                {mount.storage, mount.type, mount.mountPoint, mount.groupAllowed && !mount.isReadOnly});
    }
    if (view.profile.isEmpty())
        return instance;
    const aws::InstanceGrants grants = aws::InstanceGrants::of(view, ofRole);
    for (const aws::BucketGrant &grant : grants.buckets) {
        const auto storage =
            std::ranges::find(configuration.storages, grant.bucket,
                              [&](const model::Storage &one) { return aws::bucketOf(configuration, one); });
        const QString location =
            grant.prefix.isEmpty() ? grant.bucket : QString(grant.bucket + u'/' + grant.prefix);
        instance.places.append({storage == configuration.storages.end() ? QString() : storage->name, u"s3"_s,
                                u"s3://%1/"_s.arg(location), grant.writes});
    }
    instance.secrets = grants.secrets;
    instance.policies = ofRole.policies;
    return instance;
}

} // namespace

AccessTable AccessTable::of(const config::Configuration &configuration, const meta::MetaState &meta)
{
    AccessTable table;
    const aws::Scope scope{.configuration = configuration, .meta = meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(configuration, *owner.builder);
        if (!runtime)
            continue;
        const QMap<QString, model::Access> access = aws::accessByRole(configuration, *runtime);
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            const aws::InstanceView view = views.of(*instance);
            table.instances.append(accessOfInstance(configuration, view, access.value(view.profile)));
        }
    }
    return table;
}

AccessTable AccessTable::about(const model::ItemRef &item) const
{
    AccessTable table;
    for (Instance instance : instances) {
        if (item.kind == aws::storagesKind) {
            instance.places.removeIf([&](const Place &place) { return place.storage != item.name; });
            instance.secrets.clear();
            if (instance.places.isEmpty())
                continue;
        } else if (item.kind != aws::instancesKind) {
            instance.logins.removeIf([&](const Login &login) { return login.user != item.name; });
            if (instance.logins.isEmpty() && instance.managesAccounts)
                continue;
        } else if (instance.name != item.name) {
            continue;
        }
        table.instances.append(instance);
    }
    return table;
}

QJsonObject AccessTable::toJson() const
{
    QJsonArray all;
    for (const Instance &instance : instances) {
        QJsonArray logins;
        for (const Login &login : instance.logins)
            logins.append(QJsonObject{
                {u"user"_s, login.user},
                {u"sudo"_s, login.hasSudo},
                {u"has_key"_s, login.hasKey},
                {u"until"_s, login.until.isValid() ? login.until.toString(Qt::ISODate) : QJsonValue()}});
        QJsonArray mounts;
        QJsonArray buckets;
        for (const Place &place : instance.places) {
            (place.type == "s3"_L1 ? buckets : mounts)
                .append(QJsonObject{{u"storage"_s, place.storage.isEmpty() ? QJsonValue() : place.storage},
                                    {u"type"_s, place.type},
                                    {u"location"_s, place.location},
                                    {u"writable"_s, place.isWritable}});
        }
        all.append(QJsonObject{{u"name"_s, instance.name},
                               {u"manages_accounts"_s, instance.managesAccounts},
                               {u"docker"_s, instance.hasDocker},
                               {u"logins"_s, logins},
                               {u"mounts"_s, mounts},
                               {u"buckets"_s, buckets},
                               {u"secrets"_s, QJsonArray::fromStringList(instance.secrets)},
                               {u"policies"_s, QJsonArray::fromStringList(instance.policies)},
                               {u"unfiltered"_s, QJsonArray::fromStringList(instance.unfiltered)}});
    }
    return {{u"instances"_s, all}};
}

} // namespace csis::operations
