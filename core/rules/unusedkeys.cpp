// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Keys that are valid but have no effect where they are written.
#include "core/aws/efsoptions.h"
#include "core/aws/stockimage.h"
#include "core/base/names.h"
#include "core/config/runtimes.h"
#include "core/identity/serverregistry.h"
#include "core/lifecycle/bakeplan.h"
#include "core/model/registry.h"
#include "core/packer/series.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/terraform/sources.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

/// Returns whether the key is set.
bool warnIfSet(Findings &findings, const model::Item &item, const yaml::Node &mapping, QStringView key,
               QStringView reason)
{
    const yaml::Entry *entry = mapping.entry(key);
    if (!entry || entry->value.isNull())
        return false;
    findings.add(item, entry->key, RuleText::tr("'%1': `%2` has no effect: %3").arg(item.name, key, reason));
    return true;
}

/// Collects the keys that only a bake reads. A project that does not bake gets one warning for all of them.
class BakingKeys
{
public:
    explicit BakingKeys(bool bakes) : m_bakes(bakes) {}

    bool areRead() const { return m_bakes; }

    void add(const model::Item &item, const yaml::Entry *entry)
    {
        if (!m_bakes && entry && !entry->value.isNull())
            m_keys.append({&item, entry->key});
    }

    void report(Findings &findings) const
    {
        if (m_keys.isEmpty())
            return;
        const auto &[item, key] = m_keys.first();
        QStringList others;
        for (const auto &other : m_keys.sliced(1))
            others.append(u'`' + other.second.text() + u'`');
        others.removeDuplicates();
        findings.add(
            *item, key,
            RuleText::tr(
                "'%1': `%2` has no effect: it is used for baking, which requires `bake_images: true`")
                    .arg(item->name, key.text()) +
                (others.isEmpty() ? QString()
                                  : RuleText::tr(". The same holds for the other baking keys: %1")
                                        .arg(others.join(u", "_s))));
    }

private:
    bool m_bakes;
    QList<std::pair<const model::Item *, yaml::Node>> m_keys;
};

// The loader reports an unknown key where it is rejected, or where it looks like a misspelled one.
bool isAcceptedSilently(const schema::Kind &kind, const QString &key)
{
    return key != "<<"_L1 && (kind.unknown == schema::UnknownKeys::Keep ||
                              (kind.unknown == schema::UnknownKeys::Warn && kind.keysLike(key).isEmpty()));
}

/// Reports unknown keys, and collects those of a bake.
void checkMapping(Findings &findings, BakingKeys &baking, const model::Item &item, const schema::Kind &kind,
                  const yaml::Node &mapping)
{
    for (const yaml::Entry &entry : mapping.entries()) {
        const QString key = entry.key.text();
        const schema::Field *field = kind.field(key);
        if (!field && isAcceptedSilently(kind, key))
            warnIfSet(findings, item, mapping, key, RuleText::tr("CSIS Studio does not know this key"));
        if (!field || field->name == "post_bake"_L1) // `verify` runs those tests
            continue;
        if (field->effect == schema::Effect::Build && !baking.areRead()) {
            baking.add(item, &entry);
        } else if (field->object) {
            for (const yaml::Node &nested :
                 entry.value.isSequence() ? entry.value.items() : QList{entry.value})
                checkMapping(findings, baking, item, *field->object(), nested);
        }
    }
}

void checkStorageKeys(const Subject &subject, Findings &findings, const model::Storage &storage,
                      const QString &type)
{
    // Every storage gets here at each validation, so the texts are looked up once.
    static const QString onlyEbs = RuleText::tr("it applies to EBS only");
    static const QString onlyEfs = RuleText::tr("it applies to EFS only");
    static const QString onlyS3 = RuleText::tr("it applies to S3 only");
    const auto warn = [&](QStringView key, QStringView reason) {
        warnIfSet(findings, storage, storage.node, key, reason);
    };
    if (type != "ebs"_L1) {
        for (const QStringView key : {u"availability_zone", u"size", u"volume_type", u"iops", u"throughput",
                                      u"snapshot_id", u"replaces_volume"})
            warn(key, onlyEbs);
        warnIfSet(findings, storage, storage.node.find(u"backup"), u"every_hours", onlyEbs);
        if (storage.finalSnapshot == false)
            warn(u"final_snapshot", onlyEbs);
    }
    if (type == "s3"_L1) {
        warn(u"share_mode", RuleText::tr("a bucket has no file modes"));
        warn(u"encrypted", RuleText::tr("S3 encrypts every bucket"));
    } else {
        warn(u"bucket_name", onlyS3);
    }
    if (type == "efs"_L1)
        warnIfSet(findings, storage, storage.node.find(u"backup"), u"keep_days",
                  RuleText::tr("EFS keeps automatic backups for 35 days"));
    if (type != "efs"_L1) {
        warn(u"mount_targets", onlyEfs);
        warn(u"throughput_mode", onlyEfs);
        warn(u"mount_policy", onlyEfs);
        warnIfSet(findings, storage, storage.config, u"file_system_id", onlyEfs);
    } else if (!aws::adoptedFileSystem(storage, subject.meta).isEmpty()) {
        warn(u"lifecycle", RuleText::tr("an adopted file system keeps its own lifecycle policy"));
        warn(u"throughput_mode", RuleText::tr("an adopted file system keeps its own"));
    }
}

void checkModBuilderKeys(Findings &findings, const model::Builder &builder)
{
    if (builder.type == "ansible"_L1) {
        for (const QStringView key : {u"environment_vars", u"execute_command", u"expect_disconnect"})
            warnIfSet(findings, builder, builder.node, key, RuleText::tr("it applies to bash-remote only"));
    } else {
        for (const QStringView key : {u"extra_arguments", u"ansible_connection"})
            warnIfSet(findings, builder, builder.node, key, RuleText::tr("it applies to ansible only"));
    }
}

/// The keys of base images that a bake reads only together with another key.
void checkBaseImageKeys(const config::Configuration &configuration, Findings &findings)
{
    const QString needsQuery = RuleText::tr("it applies to a `query` with `filters` only");
    QSet<const model::Item *> baked;
    QSet<const model::Item *> queried;
    const QList<packer::Series> all = packer::allSeries(configuration);
    for (const packer::Series &series : all) {
        if (series.image)
            continue;
        const model::OsBuilder &os = *series.os;
        if (series.vendorImage().filters.isEmpty())
            warnIfSet(findings, os, series.entry, u"owners", needsQuery);
        else
            queried << &os << series.runtime;
        if (!baked.contains(&os)) {
            warnIfSet(findings, os, os.node.find(u"tests"), u"post_bake",
                      RuleText::tr("`verify` runs those of the instance's image only"));
            for (const QStringView key : {u"packages", u"exclude"}) {
                if (series.updatePolicy() == "none"_L1)
                    warnIfSet(findings, os, os.node.find(u"update"), key,
                              RuleText::tr("the update policy is none"));
            }
        }
        baked << &os << series.runtime;
    }
    for (const model::Item *item : baked - queried) {
        for (const QStringView key : {u"owners", u"default_owners"})
            warnIfSet(findings, *item, item->node, key, needsQuery);
    }
}

void checkApplyFlags(const config::Configuration &configuration, Findings &findings)
{
    const model::ConfigMap &config = configuration.settings.config;
    const auto warn = [&](const model::ApplyFlag &flag, const QString &key, const QString &reason) {
        if (!flag.allows({}, {}))
            return;
        findings.add(terraform::settingsRef(), key, RuleText::tr("`%1` has no effect: %2").arg(key, reason));
        if (key == "apply_identity"_L1)
            findings.rewordForSingleFile(RuleText::tr("This key is not needed in csis.yaml. Remove it."));
    };
    if (std::ranges::none_of(
            configuration.builders.value(config::BuilderClass::Group),
            [](const config::BuilderPtr &builder) { return identity::hasIdentityRoot(*builder); }))
        warn(config.applyIdentity, u"apply_identity"_s,
             RuleText::tr("no group builder has `server_registry.identity_root`"));
    if (!config.bakeImages)
        warn(config.applyRelease, u"apply_release"_s, RuleText::tr("releasing requires `bake_images: true`"));
}

void checkBuilderKeys(Findings &findings, BakingKeys &baking, config::BuilderClass builderClass,
                      const model::Builder &builder)
{
    using enum config::BuilderClass;
    const model::BuilderModel *known = model::builderModel(config::builderKey(builderClass), builder.type);
    if (!known)
        return;
    const auto warn = [&](QStringView key, QStringView reason) {
        warnIfSet(findings, builder, builder.node, key, reason);
    };
    checkMapping(findings, baking, builder, known->kind(), builder.node);
    if (builderClass == Image)
        baking.add(builder, builder.node.entry(u"executable"));
    if (builderClass != Storage && builderClass != Instance && builderClass != Image)
        warn(u"executable", RuleText::tr("only storage, instance and image builders run a program"));
    if (builderClass == Runtime && baking.areRead())
        warn(u"default_image_builder",
             RuleText::tr("an image uses its `image_builder`, or else the default one"));
    if (builderClass == Mod && baking.areRead())
        checkModBuilderKeys(findings, builder);
    if (builderClass == User)
        warn(u"email_as_username", RuleText::tr("a POSIX account is named by the user's `name`"));
    if (const auto *runtime = dynamic_cast<const model::AwsRuntime *>(&builder);
        runtime && runtime->sessionMechanism.isEmpty())
        warn(u"session_instance_profile", RuleText::tr("it requires `session_mechanism: ssm`"));
}

// A root module has one provider, so the builder decides where its resources are.
template<class Entry>
void checkOwnRuntime(const config::Configuration &configuration, Findings &findings, const Entry &entry,
                     config::BuilderClass builderClass)
{
    const yaml::Node written = entry.node.find(u"runtime");
    if (written.isMissing() || meansDefault(written.text()))
        return;
    const model::Builder *builder = configuration.builder(builderClass, entry.type);
    const model::Builder *named =
        configuration.builder(config::BuilderClass::Runtime, safeName(written.text()));
    if (builder && named && !builder->runtime.isEmpty() && builder->runtime != named->name)
        findings.add(entry, written,
                     RuleText::tr("'%1' is created on runtime '%2', which is that of its builder '%3'. To "
                                  "use '%4', set `type` to a builder with that runtime.")
                         .arg(entry.name, builder->runtime, builder->name, named->name));
}

void checkUnusedKeys(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    const bool bakes = configuration.settings.config.bakeImages;
    BakingKeys baking(bakes);
    checkApplyFlags(configuration, findings);
    checkBaseImageKeys(configuration, findings);
    for (const auto &[builderClass, builders] : configuration.builders.asKeyValueRange()) {
        for (const config::BuilderPtr &builder : builders)
            checkBuilderKeys(findings, baking, builderClass, *builder);
    }
    for (const model::Image &image : configuration.images) {
        checkMapping(findings, baking, image, model::imageKind(), image.node);
        for (const model::ImageRuntime &entry : bakes ? image.runtimes : QList<model::ImageRuntime>()) {
            for (const QStringView key : {u"owners", u"query"})
                warnIfSet(findings, image, entry.node, key,
                          RuleText::tr("an image is baked from its `source_image`"));
        }
        for (const yaml::Node &modification :
             bakes ? image.node.find(u"modifications").items() : QList<yaml::Node>())
            warnIfSet(findings, image, modification, u"tags",
                      RuleText::tr("a modification is not an AWS resource"));
        const auto hasStockImage = [&](const QString &runtime) {
            return aws::stockImageOf(configuration, image, runtime).has_value();
        };
        if (!bakes && !image.node.find(u"primary_disk_size").isMissing() &&
            std::ranges::none_of(lifecycle::bakedRuntimes(configuration, image), hasStockImage))
            warnIfSet(
                findings, image, image.node, u"primary_disk_size",
                RuleText::tr("it applies to stock images only; set `root_volume_size` on the instances"));
    }
    baking.report(findings);
    for (const model::Storage &storage : configuration.storages) {
        checkOwnRuntime(configuration, findings, storage, config::BuilderClass::Storage);
        if (const model::StorageTraits *traits = subject.facts->of(storage).traits)
            checkStorageKeys(subject, findings, storage, traits->capability);
    }
    const QString ownBuilder = RuleText::tr("the storage's own builder is used");
    for (const model::Instance &instance : configuration.instances) {
        checkOwnRuntime(configuration, findings, instance, config::BuilderClass::Instance);
        for (const model::StorageMapping &mapping : instance.storages) {
            if (warnIfSet(findings, instance, mapping.node, u"type", ownBuilder))
                findings.rewordForSingleFile(RuleText::tr("This key is not needed in csis.yaml. Remove it."));
        }
        if (instance.ephemeral)
            warnIfSet(findings, instance, instance.node, u"schedule",
                      RuleText::tr("an ephemeral instance is destroyed in the same run"));
        if (instance.ephemeral || (instance.onFailure.isEmpty() && instance.teardownAfter.isEmpty()))
            continue;
        for (const QStringView key : {u"on_failure", u"teardown_after"})
            warnIfSet(findings, instance, instance.node, key,
                      RuleText::tr("it applies to ephemeral instances only"));
    }
    for (const model::Group &group : configuration.groups)
        warnIfSet(findings, group, group.node, u"tags", RuleText::tr("a group is not an AWS resource"));
    const QString noResource = RuleText::tr("a user is not an AWS resource");
    for (const model::User &user : configuration.users)
        warnIfSet(findings, user, user.node, u"tags", noResource);
}

} // namespace

QList<Rule> unusedKeyRules()
{
    return {
        {u"config.no-effect"_s, Severity::Warning, checkUnusedKeys},
    };
}

} // namespace csis::rules
