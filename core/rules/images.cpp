// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/names.h"
#include "core/identity/identity.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/publickeys.h"
#include "core/terraform/declarations.h"
#include "core/terraform/sources.h"

#include <QHash>
#include <QMap>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

/// The identity token of a group's builder: "posix" here, another system's elsewhere; empty when unknown.
QString identityToken(const Subject &subject, const model::Group &group)
{
    const model::Builder *builder = subject.configuration.builder(BuilderClass::Group, group.type);
    return builder ? identity::identityType(*builder) : QString();
}

/// What machines made from an image can do, and who says so.
struct Capabilities {
    QStringList identityTypes;
    QStringList storageTypes;
    QString source; ///< "declaration", or "pin:<build>"
};

QStringList tokens(const yaml::Record &list)
{
    QStringList texts;
    for (const yaml::Record &token : list.list())
        texts.append(token.text());
    return texts;
}

/// The recorded builds by their id.
using Builds = QHash<QString, const meta::BuildRecord *>;

Builds buildsOf(const meta::MetaState &meta)
{
    Builds builds;
    for (const meta::BuildRecord &build : meta.lineage) {
        if (!builds.contains(build.buildId))
            builds.insert(build.buildId, &build);
    }
    return builds;
}

/// The first image of the chain that is pinned to a recorded build says by that build's stamp what it can do; else its
/// base image's declaration does.
Capabilities capabilitiesOf(const Subject &subject, const Builds &builds, const model::Image &image, const model::OsBuilder &base, const QString &runtime)
{
    const QMap<QString, QString> &pins = subject.meta.pins.images;
    QSet<QString> seen;
    for (const model::Image *at = &image; at && !pins.isEmpty() && !seen.contains(at->name); at = subject.configuration.image(at->sourceImage)) {
        seen.insert(at->name);
        const QString build = pins.value(at->name + u'@' + runtime, pins.value(at->name));
        const meta::BuildRecord *recorded = builds.value(build);
        if (build.isEmpty() || !recorded || !recorded->raw.has(u"capabilities"_s))
            continue;
        const yaml::Record &stamp = recorded->raw[u"capabilities"_s];
        return {tokens(stamp[u"identity_types"_s]), tokens(stamp[u"storage_types"_s]), u"pin:"_s + build};
    }
    return {base.identityTypes, base.storageTypes, u"declaration"_s};
}

/// The runtime of an image's own builder.
QString primaryRuntime(const Subject &subject, const model::Image &image)
{
    const model::Builder *builder = subject.configuration.builder(BuilderClass::Image, image.type);
    return builder ? builder->runtime : QString();
}

void judgeOwners(const Subject &subject, Findings &findings)
{
    for (const model::Image &image : subject.configuration.images) {
        if (!image.group.isEmpty() && !subject.configuration.group(image.group))
            findings.add(image.ref(), u"group"_s, RuleText::tr("image '%1': group '%2' has no identity builder").arg(image.name, image.group));
    }
    for (const model::Instance &instance : subject.configuration.instances) {
        const model::Image *image = subject.facts->imageOf(instance);
        if (image && image->group.isEmpty()) {
            Diagnostic &found = findings.add(
                instance.ref(), u"image"_s,
                RuleText::tr("instance '%1' uses image '%2' which has no owning group; every instance image belongs to exactly one group. Add `group` to the image.")
                    .arg(instance.name, image->name));
            found.related.append(findings.claimant(image->ref(), u"name"_s, RuleText::tr("add `group:` to this image")));
        }
    }
}

void judgeCapabilities(const Subject &subject, Findings &findings)
{
    const Builds builds = buildsOf(subject.meta);
    for (const model::Image &image : subject.configuration.images) {
        const model::OsBuilder *base = subject.facts->baseOf(image);
        const model::Group *group = subject.configuration.group(image.group);
        if (!base || !group)
            continue;
        const QString token = identityToken(subject, *group);
        const Capabilities able = capabilitiesOf(subject, builds, image, *base, primaryRuntime(subject, image));
        if (!token.isEmpty() && !able.identityTypes.contains(token)) {
            Diagnostic &found = findings.add(
                image.ref(), u"group"_s,
                RuleText::tr("image '%1' (group '%2' -> identity type '%3') uses an identity type its base '%4' does not declare "
                "(declared: %5, via %6); the cycle is broken. Use a base that supports '%3'.")
                    .arg(image.name, group->name, token, base->name, terraform::listOfNames(able.identityTypes), able.source));
            found.related.append(findings.claimant(base->ref(), u"identity_types"_s, RuleText::tr("declared here")));
            found.arguments = {{u"base"_s, base->name}, {u"key"_s, u"identity_types"_s}, {u"type"_s, token}, {u"source"_s, able.source}};
        }
    }
    QHash<std::pair<const model::Image *, QString>, Capabilities> known; // by image and runtime
    for (const model::Instance &instance : subject.configuration.instances) {
        const auto mounted = subject.facts->mounted(instance);
        if (mounted.empty())
            continue;
        const model::Image *image = subject.facts->imageOf(instance);
        const model::OsBuilder *base = image ? subject.facts->baseOf(*image) : nullptr;
        if (!base)
            continue;
        const std::pair machine{image, instance.runtime};
        auto found = known.constFind(machine);
        if (found == known.cend())
            found = known.insert(machine, capabilitiesOf(subject, builds, *image, *base, instance.runtime));
        const Capabilities &able = *found;
        for (qsizetype i = 0; i < instance.storages.size(); ++i) {
            const model::StorageMapping &mapping = instance.storages[i];
            const model::Storage *storage = mounted[size_t(i)];
            const model::StorageTraits *traits = storage ? subject.facts->of(*storage).traits : nullptr;
            if (!traits || able.storageTypes.contains(traits->capability))
                continue;
            Diagnostic &fault = findings.add(
                instance, mapping.node,
                RuleText::tr("instance '%1' (image '%2') attaches storage '%3' of type '%4' which base '%5' does not declare (declared: "
                "%6, via %7); the cycle is broken. Use a base that supports '%4', or another storage.")
                    .arg(instance.name, image->name, storage->name, traits->capability, base->name, terraform::listOfNames(able.storageTypes),
                         able.source));
            fault.related.append(findings.claimant(base->ref(), u"storage_types"_s, RuleText::tr("declared here")));
            fault.arguments = {{u"base"_s, base->name}, {u"key"_s, u"storage_types"_s}, {u"type"_s, traits->capability}, {u"source"_s, able.source}};
        }
    }
}

void judgeBases(const Subject &subject, Findings &findings)
{
    QStringList storageTypes;
    bool storageElsewhere = false;
    for (const config::BuilderPtr &builder : subject.configuration.builders.value(BuilderClass::Storage)) {
        if (const auto *storage = dynamic_cast<const model::StorageBuilder *>(builder.get())) {
            if (!storageTypes.contains(storage->traits().capability))
                storageTypes.append(storage->traits().capability);
        } else {
            storageElsewhere = true;
        }
    }
    storageTypes.sort();
    QStringList identityTypes;
    for (const config::BuilderPtr &builder : subject.configuration.builders.value(BuilderClass::Group)) {
        if (const QString token = identity::identityType(*builder); !identityTypes.contains(token))
            identityTypes.append(token);
    }
    identityTypes.sort();
    const bool identityElsewhere = identityTypes.size() > 1 || (identityTypes.size() == 1 && identityTypes.first() != "posix"_L1);

    for (const config::BuilderPtr &builder : subject.configuration.builders.value(BuilderClass::Os)) {
        const auto *base = dynamic_cast<const model::OsBuilder *>(builder.get());
        if (!base)
            continue;
        for (const QString &token : base->storageTypes) {
            if (!storageTypes.contains(token) && !storageElsewhere) {
                Diagnostic &found = findings.add(base->ref(), u"storage_types"_s,
                             RuleText::tr("base image '%1' declares storage type '%2' but no storage plugin of that type is configured "
                             "(known: %3). Add a builder of that type, or remove it from the list.").arg(base->name, token, terraform::listOfNames(storageTypes)));
                found.arguments = {{u"type"_s, token}};
            }
        }
        for (const QString &token : base->identityTypes) {
            if (!identityTypes.contains(token) && !identityElsewhere) {
                Diagnostic &found = findings.add(base->ref(), u"identity_types"_s,
                             RuleText::tr("base image '%1' declares identity type '%2' but no identity plugin of that type is configured "
                             "(known: %3). Add a builder of that type, or remove it from the list.").arg(base->name, token, terraform::listOfNames(identityTypes)));
                found.arguments = {{u"type"_s, token}};
            }
        }
        if (base->adminUser.trimmed().isEmpty())
            findings.add(base->ref(), u"admin_user"_s,
                         RuleText::tr("base image '%1': admin_user may not be empty (the local admin user is mandatory)").arg(base->name));
    }
}

/// Where a key of a list of them is written; the list may be one text.
yaml::Node keyNode(const yaml::Node &keys, qsizetype index)
{
    return keys.isSequence() ? keys.items().value(index) : keys;
}

void judgeWaysIn(const Subject &subject, Findings &findings)
{
    const model::GlobalSettings &settings = subject.configuration.settings;
    const QStringList &shared = settings.config.adminPublicKeys;
    for (qsizetype i = 0; i < shared.size(); ++i) {
        const QString fault = publicKeyFault(shared[i]);
        if (fault.isEmpty())
            continue;
        Diagnostic &found = findings.add(terraform::settingsRef(), u"admin_public_keys"_s,
                                         RuleText::tr("config.admin_public_keys: admin public key rejected: %1").arg(fault));
        if (const yaml::Node node = keyNode(settings.configNode.find(u"admin_public_keys"), i); !node.isMissing())
            found.where.range = node.range();
    }
    for (const config::BuilderPtr &builder : subject.configuration.builders.value(BuilderClass::Os)) {
        const auto *base = dynamic_cast<const model::OsBuilder *>(builder.get());
        if (!base)
            continue;
        for (qsizetype i = 0; i < base->adminPublicKeys.size(); ++i) {
            if (const QString fault = publicKeyFault(base->adminPublicKeys[i]); !fault.isEmpty())
                findings.add(*base, keyNode(base->node.find(u"admin_public_keys"), i),
                             RuleText::tr("base image '%1': admin public key rejected: %2").arg(base->name, fault));
        }
        if (!shared.isEmpty() || !base->adminPublicKeys.isEmpty())
            continue;
        QStringList told;
        for (const model::ImageRuntime &entry : base->runtimes) {
            const model::Builder *bake = subject.configuration.builder(BuilderClass::Image, entry.imageBuilder);
            const auto *runtime = bake
                ? subject.configuration.builderAs<model::AwsRuntime>(BuilderClass::Runtime, bake->runtime) : nullptr;
            if (!runtime || !runtime->sessionMechanism.isEmpty() || told.contains(runtime->name))
                continue;
            told.append(runtime->name);
            findings.add(base->ref(), u"runtimes"_s,
                         RuleText::tr("base image '%1' on runtime '%2' has NO debug path: no admin public key (config.admin_public_keys / "
                         "admin_public_keys) and no session mechanism on the runtime").arg(base->name, runtime->name))
                .arguments = {{u"runtime"_s, runtime->name}};
        }
    }
}

void judgeRuntimeNames(const Subject &subject, Findings &findings)
{
    struct Named {
        const model::OsBuilder *base;
        yaml::Node at;
    };
    QMap<QString, QList<Named>> byName;
    for (const config::BuilderPtr &builder : subject.configuration.builders.value(BuilderClass::Os)) {
        const auto *base = dynamic_cast<const model::OsBuilder *>(builder.get());
        if (!base)
            continue;
        for (const model::ImageRuntime &entry : base->runtimes) {
            if (!entry.name.isEmpty())
                byName[safeName(entry.name)].append({base, entry.node.find(u"name")});
        }
    }
    for (auto name = byName.cbegin(); name != byName.cend(); ++name) {
        for (qsizetype i = 1; i < name->size(); ++i) {
            Diagnostic &found = findings.add(*name->at(i).base, name->at(i).at,
                                             RuleText::tr("Duplicate OS runtime configuration name found: %1. Global ids must be unique across all "
                                             "builders.").arg(name.key()));
            for (qsizetype other = 0; other < name->size(); ++other) {
                if (other != i)
                    found.related.append({{name->at(other).base->file, name->at(other).at.range()},
                                          RuleText::tr("of base image '%1'").arg(name->at(other).base->name)});
            }
        }
    }
}

} // namespace

QList<Rule> imageRules()
{
    return {
        {u"image.owner"_s, Severity::Error, judgeOwners},
        {u"image.capabilities"_s, Severity::Error, judgeCapabilities},
        {u"image.base"_s, Severity::Error, judgeBases},
        {u"image.way-in"_s, Severity::Error, judgeWaysIn},
        {u"image.runtime-name"_s, Severity::Error, judgeRuntimeNames},
    };
}

} // namespace csis::rules
