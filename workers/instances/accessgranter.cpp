// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/accessgranter.h"

#include "core/aws/addresses.h"
#include "core/aws/projecttag.h"
#include "core/live/awstables.h"
#include "core/pending/changetext.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/resourcegrants.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// In a side effect, it stands for the former ID of an instance that has none.
constexpr auto firstLaunch = "new"_L1;

bool usesAnything(const aws::InstanceGrants &instance)
{
    return !instance.buckets.isEmpty() || !instance.secrets.isEmpty();
}

QString instancesInShort(QStringList names)
{
    constexpr qsizetype few = 5;
    names.removeDuplicates();
    if (names.isEmpty())
        return tr("no instance");
    return names.size() <= few ? pending::ChangeText::list(names) : tr("%1 instances").arg(names.size());
}

} // namespace

AccessGranter::AccessGranter(const LoadedTree &tree, QString root, QProcessEnvironment environment,
                             cloud::Progress progress)
    : m_meta(tree.meta), m_configuration(configurationForTarget(tree)), m_root(std::move(root)),
      m_environment(std::move(environment)), m_progress(std::move(progress)),
      m_instances(aws::InstanceGrants::all(*m_configuration, m_meta))
{
}

Result<cloud::AwsClient> AccessGranter::clientOf(const QString &runtime)
{
    if (!m_clients.contains(runtime))
        m_clients.emplace(runtime, cloud::clientOf(*m_configuration->builderAs<model::AwsRuntime>(
                                                       config::BuilderClass::Runtime, runtime),
                                                   m_environment));
    return m_clients.at(runtime);
}

// A runner script records nothing, so an instance without a usable record is found by its tags.
Result<void> AccessGranter::findIds(const QMap<QString, QString> &launched)
{
    std::map<QString, Result<QList<live::Machine>>> machines;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        if (m_ids.contains(instance.name) || !usesAnything(instance))
            continue;
        if (!machines.contains(instance.runtime))
            machines.emplace(instance.runtime,
                             clientOf(instance.runtime).and_then([](const cloud::AwsClient &client) {
                                 return client.machinesNamed({});
                             }));
        if (!machines.at(instance.runtime))
            return std::unexpected(machines.at(instance.runtime).error());
        const model::Instance *entry = m_configuration->instance(instance.name);
        const QString nameTag = entry ? entry->tags.value(u"Name"_s, entry->name) : QString();
        const QString recorded = meta::instanceId(m_meta, instance.name);
        QStringList named;
        for (const live::Machine &one : *machines.at(instance.runtime)) {
            if (!one.stands() || one.id == launched.value(instance.name))
                continue;
            if (one.id == recorded) {
                named = {recorded};
                break;
            }
            const bool isOurs = m_configuration->settings.config.csisConfigTag
                                    ? aws::isOwn(m_configuration->settings, one.tags)
                                    : !aws::isForeign(m_configuration->settings, one.tags);
            if (entry && one.name() == nameTag && isOurs)
                named.append(one.id);
        }
        if (named.size() > 1)
            return failure(
                u"machine.several"_s,
                tr("Several instances are named %1 (%2), so none gets its buckets and secrets. Apply again.")
                    .arg(nameTag, named.join(u", "_s)));
        if (!named.isEmpty() || !launched.contains(instance.name))
            m_ids.insert(instance.name, named.value(0));
    }
    return {};
}

// The project's own role has the name of its profile. Another one has to be looked up.
QStringList AccessGranter::rolePatterns()
{
    if (m_roles)
        return *m_roles;
    m_roles.emplace();
    QSet<QString> profiles;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        const Result<cloud::AwsClient> client = clientOf(instance.runtime);
        if (!client || profiles.contains(instance.profile))
            continue;
        profiles.insert(instance.profile);
        const QString start = u"arn:%1:iam::*:role/"_s.arg(live::partitionOf(client->region()));
        m_roles->append(start + instance.profile);
        if (const Result<QString> role = cloud::roleOfProfile(*client, instance.profile); !role)
            m_progress(tr("warning: the buckets are closed to other instances only if the role of profile %1 "
                          "has that name too (%2)")
                           .arg(instance.profile, role.error().message));
        else if (!role->isEmpty())
            m_roles->append(start + role->section(u":role/"_s, 1));
    }
    return *m_roles;
}

Result<void> AccessGranter::compareBucket(const model::Storage &storage, QList<Change> &changes)
{
    const QString bucket = aws::bucketOf(*m_configuration, storage);
    const model::Builder *builder = m_configuration->builder(config::BuilderClass::Storage, storage.type);
    const model::AwsRuntime *runtime =
        bucket.isEmpty() ? nullptr : aws::runtimeOf(*m_configuration, *builder);
    if (!runtime || storage.state != "active"_L1)
        return {};
    const Result<cloud::AwsClient> client = clientOf(runtime->name);
    const auto policy =
        client.and_then([&](const cloud::AwsClient &one) { return cloud::bucketPolicy(one, bucket); });
    if (!policy)
        return std::unexpected(policy.error());
    aws::BucketUsers users{live::partitionOf(runtime->region), bucket, storage.groups, rolePatterns()};
    aws::BucketUsers everyone = users;
    QStringList readers;
    QStringList writers;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        for (const aws::BucketGrant &grant : instance.buckets) {
            if (grant.bucket != bucket)
                continue;
            constexpr qsizetype idLength = 19;
            everyone.grants.append({QString::number(everyone.grants.size()).rightJustified(idLength), grant});
            (grant.writes ? writers : readers).append(instance.name);
            if (const QString id = m_ids.value(instance.name); !id.isEmpty())
                users.grants.append({id, grant});
        }
    }
    users.isListed = everyone.isListed = !everyone.grants.isEmpty();
    const QJsonObject before = policy->value_or(QJsonObject());
    if (QJsonDocument(everyone.appliedTo(before)).toJson(QJsonDocument::Compact).size() >
        aws::largestBucketPolicy)
        return failure(
            u"side-effect.unsafe"_s,
            tr("The policy of bucket %1 would exceed S3's 20 KB. Attach storage '%2' to fewer instances.")
                .arg(bucket, storage.name));
    const QJsonObject after = users.appliedTo(before);
    if (aws::isSamePolicy(before, after) || (!*policy && !users.isListed))
        return {};
    readers.removeIf([&](const QString &name) { return writers.contains(name); });
    const QString text =
        readers.isEmpty()
            ? tr("Let %1 use bucket %2, and no other instance").arg(instancesInShort(writers), bucket)
        : writers.isEmpty()
            ? tr("Let %1 read bucket %2, and no other instance").arg(instancesInShort(readers), bucket)
            : tr("Let %1 use bucket %2, and %3 only read it")
                  .arg(instancesInShort(writers), bucket, instancesInShort(readers));
    changes.append(
        {storage.ref(), bucket,
         writers.isEmpty() && readers.isEmpty() ? tr("Close bucket %1 to all instances").arg(bucket) : text,
         [=] { return cloud::putBucketPolicy(*client, bucket, after); }});
    return {};
}

Result<void> AccessGranter::compareSecret(const aws::InstanceGrants &owner, const QString &name,
                                          QList<Change> &changes)
{
    const Result<cloud::AwsClient> client = clientOf(owner.runtime);
    const auto before =
        client.and_then([&](const cloud::AwsClient &one) { return cloud::readerTagsOf(one, name); });
    if (!before)
        return std::unexpected(before.error());
    if (!*before) {
        m_progress(tr("warning: the secret %1 does not exist. Apply again when it does, so that other "
                      "instances cannot read it.")
                       .arg(name));
        return {};
    }
    if (!m_callers.contains(owner.runtime))
        m_callers.emplace(owner.runtime, client->callerIdentity());
    const Result<live::CallerIdentity> &caller = m_callers.at(owner.runtime);
    if (!caller)
        return std::unexpected(caller.error());
    QStringList names;
    QStringList arns;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        const auto *runtime =
            m_configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime);
        if (!instance.secrets.contains(name) || runtime->region != client->region())
            continue;
        names.append(instance.name);
        if (const QString id = m_ids.value(instance.name); !id.isEmpty())
            arns.append(u"arn:%1:ec2:%2:%3:instance/%4"_s.arg(live::partitionOf(client->region()),
                                                              client->region(), caller->account, id));
    }
    if (names.size() > aws::mostSecretReaders)
        return failure(u"side-effect.unsafe"_s,
                       tr("At most %1 instances can share the secret %2. Store a copy for the others.")
                           .arg(aws::mostSecretReaders)
                           .arg(name));
    if (const live::AwsTags after = aws::readerTags(arns); after != **before)
        changes.append(
            {{aws::instancesKind, owner.name},
             name,
             names.isEmpty()
                 ? tr("Close the secret %1 to all instances").arg(name)
                 : tr("Let %1 read the secret %2, and no other instance").arg(instancesInShort(names), name),
             [=] { return cloud::replaceReaderTags(*client, name, **before, after); }});
    return {};
}

Result<QList<AccessGranter::Change>> AccessGranter::changes()
{
    QList<Change> found;
    QSet<QString> seen;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        QStringList names = instance.secrets;
        for (const QString &name : aws::recordedSecrets(m_meta, instance.name))
            names.append(aws::secretsPath(instance.profile) + name);
        for (const QString &name : instance.builder == m_root ? names : QStringList()) {
            if (seen.contains(name))
                continue;
            seen.insert(name);
            if (const Result<void> compared = compareSecret(instance, name, found); !compared)
                return std::unexpected(compared.error());
        }
    }
    for (const model::Storage &storage : m_configuration->storages) {
        if (const Result<void> compared = compareBucket(storage, found); !compared)
            return std::unexpected(compared.error());
    }
    return found;
}

Result<QList<events::SideEffect>> AccessGranter::list(const gate::DetailedPlan &plan)
{
    QHash<QString, const gate::ResourceChange *> planned;
    for (const gate::ResourceChange &change : plan.resources) {
        if (change.type == "aws_instance"_L1 && change.isCurrent())
            planned.insert(change.module.section(u'[', 0, 0), &change);
    }
    const QString step = effectName(terraform::EffectKind::GrantAccess) + u':' + m_root;
    QList<events::SideEffect> effects;
    for (const aws::InstanceGrants &instance : std::as_const(m_instances)) {
        const model::ItemRef item{aws::instancesKind, instance.name};
        const gate::ResourceChange *change = planned.value(aws::moduleAddress(item));
        if (!change)
            continue;
        m_ids.insert(instance.name, change->priorId());
        const bool usesOwn =
            !instance.secrets.isEmpty() ||
            std::ranges::any_of(m_configuration->storages, [&](const model::Storage &one) {
                return std::ranges::contains(instance.buckets, aws::bucketOf(*m_configuration, one),
                                             &aws::BucketGrant::bucket);
            });
        if (change->creates() && usesOwn)
            effects.append(
                {step, events::EffectKind::GrantAccess, item,
                 change->priorId().isEmpty() ? QString(firstLaunch) : change->priorId(),
                 tr("Give instance %1 its buckets and secrets after its launch").arg(instance.name)});
    }
    return findIds({}).and_then([this] { return changes(); }).transform([&](const QList<Change> &found) {
        for (const Change &change : found)
            effects.append({step, events::EffectKind::GrantAccess, change.item, change.id, change.text});
        return effects;
    });
}

Result<void> AccessGranter::perform(const QList<events::SideEffect> &effects)
{
    QMap<QString, QString> launched;
    for (const events::SideEffect &effect : effects) {
        if (effect.item.kind == aws::instancesKind && !effect.id.startsWith(u'/'))
            launched.insert(effect.item.name, effect.id);
    }
    const auto own = std::ranges::find(m_instances, m_root, &aws::InstanceGrants::builder);
    if (own == m_instances.end())
        return {};
    const Error late{
        u"machine.absent"_s,
        tr("EC2 does not list a new instance yet, so it lacks its buckets and secrets. Apply again.")};
    const auto areAllFound = [&] {
        return findIds(launched).transform([&] {
            return std::ranges::all_of(launched.keys(),
                                       [this](const QString &name) { return m_ids.contains(name); });
        });
    };
    const Result<QList<Change>> found =
        clientOf(own->runtime)
            .and_then([&](const cloud::AwsClient &client) {
                return cloud::waitUntil(client, {std::chrono::minutes(2), late, m_progress}, areAllFound);
            })
            .and_then([this] { return changes(); });
    if (!found)
        return std::unexpected(found.error());
    // One refusal must not leave the other buckets open.
    Result<void> result;
    for (const Change &change : *found) {
        m_progress(change.text);
        const Result<void> written = change.write();
        result = result.and_then([&] { return written; });
    }
    return result;
}

} // namespace csis::runs
