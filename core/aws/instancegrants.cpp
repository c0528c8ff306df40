// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/instancegrants.h"

#include "core/aws/addresses.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/instanceroot.h"
#include "core/aws/recordedsettings.h"
#include "core/aws/removalrecords.h"
#include "core/aws/scriptpart.h"
#include "core/base/settingchange.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QStringList recordedList(const meta::MetaState &meta, const QString &instance, const QString &key)
{
    const meta::Resources resources(meta);
    return entriesOfListValue(resources.record()[instancesKind][instance][u"settings"_s][key].text());
}

bool mayNameSecrets(const QString &userdata)
{
    return userdata.contains("/csis/"_L1) || hasEncryptedPart(userdata);
}

// An instance that is no longer managed keeps what it had.
InstanceGrants retainedGrants(const config::Configuration &configuration, const meta::MetaState &meta,
                              const QString &name, const meta::ResourceRecord &record)
{
    const RecordedSettings recorded(record, configuration.opened.get());
    const meta::LaunchParameters launch = meta.launchParams.value(name);
    const model::Builder *builder = configuration.builder(config::BuilderClass::Instance, record.root);
    const model::AwsRuntime *runtime = builder ? runtimeOf(configuration, *builder) : nullptr;
    if (!runtime)
        return {};
    InstanceView view;
    view.name = name;
    view.group = launch.group;
    view.runtime = runtime->ref();
    view.profile = recorded.value(u"session_instance_profile"_s);
    view.userdata = recorded.decrypted(launch.userdata);
    view.secrets = recordedSecrets(meta, name);
    for (const meta::LaunchMount &mount : launch.mounts) {
        if (const model::Storage *storage = configuration.storage(mount.storage))
            view.mounts.append(
                {.storage = storage->name,
                 .publicRead = storage->publicRead,
                 .groupAllowed = storage->groups.contains(launch.group),
                 .isReadOnly = recordedList(meta, name, readOnlySetting).contains(mount.storage),
                 .bucket = bucketOf(configuration, *storage)});
    }
    return view.profile == unsetValue ? InstanceGrants() : InstanceGrants::of(view);
}

} // namespace

QString secretsPath(const QString &profile)
{
    return u"/csis/%1/"_s.arg(profile);
}

QString bucketOf(const config::Configuration &configuration, const model::Storage &storage)
{
    const auto *builder =
        configuration.builderAs<model::S3Builder>(config::BuilderClass::Storage, storage.type);
    if (!builder || !storage.bucketName.isEmpty())
        return builder ? storage.bucketName : QString();
    return builder->bucketName.isEmpty() ? storage.name : builder->bucketName;
}

InstanceGrants InstanceGrants::of(const InstanceView &instance, const model::Access &ofRole)
{
    InstanceGrants grants{instance.name, instance.profile, instance.runtime.name};
    for (const MountView &mount : instance.mounts) {
        if (!mount.bucket.isEmpty() && mount.groupAllowed)
            grants.buckets.append({mount.bucket, instance.group, !mount.isReadOnly});
        if (!mount.bucket.isEmpty() && mount.publicRead)
            grants.buckets.append({mount.bucket, {}, false});
    }
    for (const auto &[urls, writes] : {std::pair(ofRole.read, false), std::pair(ofRole.write, true)}) {
        for (const QString &url : urls) {
            const QString location = model::s3Location(url);
            grants.buckets.append({location.section(u'/', 0, 0), location.section(u'/', 1), writes});
        }
    }
    const QString path = secretsPath(instance.profile);
    for (const QString &name : instance.secrets)
        grants.secrets.append(path + name);
    if (instance.userdata.contains(path)) {
        const QRegularExpression named(QRegularExpression::escape(path) + uR"((?!accounts/)[\w./-]+)"_s);
        for (const QRegularExpressionMatch &match : named.globalMatch(instance.userdata))
            grants.secrets.append(match.captured());
    }
    grants.secrets.removeDuplicates();
    return grants;
}

QList<InstanceGrants> InstanceGrants::all(const config::Configuration &configuration,
                                          const meta::MetaState &meta)
{
    QList<InstanceGrants> found;
    const Scope scope{.configuration = configuration, .meta = meta};
    for (const InstanceOwner &owner : instanceOwners(configuration)) {
        const model::AwsRuntime *runtime = runtimeOf(configuration, *owner.builder);
        if (!runtime)
            continue;
        InstanceViews views(scope, *runtime);
        const QMap<QString, model::Access> access = accessByRole(configuration, *runtime);
        for (const model::Instance *instance : owner.instances) {
            const InstanceView view = views.of(*instance);
            found.emplace_back(of(view, access.value(view.profile))).builder = owner.builder->name;
        }
    }
    for (const QString &name : meta.launchParams.keys()) {
        if (configuration.instance(name))
            continue;
        if (const meta::ResourceRecord record = recordAtRemoval(configuration, meta, {instancesKind, name});
            record.retain || record.retained)
            found.append(retainedGrants(configuration, meta, name, record));
    }
    found.removeIf([](const InstanceGrants &one) { return one.profile.isEmpty(); });
    return found;
}

terraform::SourceList grantSources(const Scope &scope, const QList<const model::Instance *> &instances)
{
    for (const model::Storage &storage : scope.configuration.storages) {
        if (!bucketOf(scope.configuration, storage).isEmpty())
            return {{storage.ref(), u"type"_s}};
    }
    for (const model::Instance *one : instances) {
        if (!one->secrets.isEmpty() || !recordedSecrets(scope.meta, one->name).isEmpty())
            return {{one->ref(), u"secrets"_s}};
        if (mayNameSecrets(one->userdata))
            return {{one->ref(), u"userdata"_s}};
    }
    return {};
}

QStringList recordedSecrets(const meta::MetaState &meta, const QString &instance)
{
    return recordedList(meta, instance, u"secrets"_s);
}

// The names in an encrypted script must not appear in a generated file, so the script looks for them itself.
QString grantWait(const InstanceView &instance)
{
    if (instance.userdata.isEmpty() || instance.profile.isEmpty())
        return {};
    QStringList lines;
    for (const MountView &mount : instance.mounts) {
        if (!mount.bucket.isEmpty())
            lines.append(u"csis_await s3api list-objects-v2 --max-keys 1 --bucket %1 --prefix %2"_s.arg(
                singleQuoted(mount.bucket), singleQuoted(instance.group + u'/')));
    }
    if (!instance.secrets.isEmpty())
        lines.append(u"# "_s + secretsPath(instance.profile) +
                     instance.secrets.join(u' ' + secretsPath(instance.profile)));
    if (!instance.secrets.isEmpty() || mayNameSecrets(instance.userdata))
        lines.append(
            uR"sh(grep -o %1'[[:alnum:]_./-]\+' "$0" | while read -r name; do csis_await ssm get-parameter --name "$name"; done || :)sh"_s
                .arg(singleQuoted(secretsPath(instance.profile))));
    if (lines.isEmpty())
        return {};
    lines.prepend(uR"sh(# The apply grants a new instance its buckets and secrets after the launch.
csis_await() { for _ in {1..720}; do [[ $(aws "$@" 2>&1) = *'explicit deny in a'*'-based policy'* ]] || break; sleep 5; done; })sh"_s);
    return lines.join(u'\n');
}

} // namespace csis::aws
