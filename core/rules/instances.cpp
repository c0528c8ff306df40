// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/names.h"
#include "core/identity/serverregistry.h"
#include "core/model/registry.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/rules/identifiers.h"
#include "core/rules/namehints.h"
#include "core/config/runtimes.h"
#include "core/terraform/declarations.h"

#include <QHash>

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

// The generation of the machine that the next launch makes; a standing machine keeps the name it has.
QString canonicalHostname(const Subject &subject, const model::Instance &instance)
{
    const auto launch = subject.meta.launchParams.constFind(instance.name);
    if (launch != subject.meta.launchParams.cend() && launch->launched && !launch->hostname.isEmpty()
        && !subject.meta.pins.pendingReplacements.contains(instance.name))
        return launch->hostname;
    const meta::InstanceGenerations generations = subject.meta.instanceState.value(instance.name);
    const int next = (instance.ephemeral ? generations.ephemeral : generations.durable) + 1;
    return instance.name + u'-' + QString::number(next).rightJustified(3, u'0');
}

bool isLabelCharacter(QChar c)
{
    const char16_t u = c.unicode();
    return (u >= u'a' && u <= u'z') || (u >= u'A' && u <= u'Z') || (u >= u'0' && u <= u'9') || u == u'-';
}

// True when a machine of this name is called by it and a number, whatever the number: nothing is wrong with that.
bool makesHostnames(const QString &name)
{
    constexpr qsizetype longestNumber = 12; // with its hyphen
    return !name.isEmpty() && name.size() <= 63 - longestNumber && name.front() != u'-' && std::ranges::all_of(name, isLabelCharacter);
}

} // namespace

QString hostnameFault(const QString &hostname)
{
    if (hostname.isEmpty())
        return RuleText::tr("is empty");
    if (hostname.size() > 63)
        return RuleText::tr("is %1 characters, over the 63 a hostname label allows").arg(hostname.size());
    QStringList bad;
    for (const char32_t code : hostname.toUcs4()) {
        const QString character = QString::fromUcs4(&code, 1);
        if (!isLabelCharacter(character.front()) && !bad.contains(character))
            bad.append(character);
    }
    std::ranges::sort(bad);
    if (!bad.isEmpty())
        return RuleText::tr("contains %1, which a hostname may not").arg(terraform::listOfNames(bad));
    if (hostname.startsWith(u'-') || hostname.endsWith(u'-'))
        return RuleText::tr("starts or ends with a hyphen, which a hostname may not");
    return {};
}

namespace {

void judgeHostnames(const Subject &subject, Findings &findings)
{
    for (const model::Instance &instance : subject.configuration.instances) {
        if (makesHostnames(instance.name) && !subject.meta.launchParams.contains(instance.name))
            continue;
        const QString hostname = canonicalHostname(subject, instance);
        const QString fault = hostnameFault(hostname);
        if (fault.isEmpty())
            continue;
        findings.add(instance.ref(), u"name"_s,
                     RuleText::tr("instance '%1': canonical hostname '%2' %3 (RFC 1123 label, at most 63 characters of letters, digits "
                     "and hyphens; it becomes the OS hostname and the OPA canonical name).").arg(instance.name, hostname, fault)
                         + hostNameSuggestion(instance.name));
        findings.rewordForSingleFile(RuleText::tr("'%1' cannot be a host name, which has up to 59 letters, digits and inner hyphens.").arg(instance.name)
                                     + hostNameSuggestion(instance.name));
    }
}

// Nearly every tree has no two labels alike, and that is seen without making one.
template<class Items> bool mayCollide(const Items &items)
{
    std::vector<size_t> labels;
    labels.reserve(size_t(items.size()));
    for (const auto &item : items)
        labels.push_back(hclLabelHash(item.name));
    std::ranges::sort(labels);
    return std::ranges::adjacent_find(labels) != labels.end();
}

template<class Items> void collide(Findings &findings, const Items &items)
{
    if (!mayCollide(items))
        return;
    // One root holds the items of one builder, but outputs and files are named by label alone: no two may share one.
    QHash<QString, QList<const model::Item *>> owners;
    QHash<QString, const model::Item *> first;
    first.reserve(items.size());
    for (const auto &item : items) {
        const QString label = hclLabel(item.name);
        const model::Item *&known = first[label];
        if (known) {
            QList<const model::Item *> &sharing = owners[label];
            if (sharing.isEmpty())
                sharing.append(known);
            sharing.append(&item);
        } else {
            known = &item;
        }
    }
    for (auto label = owners.cbegin(); label != owners.cend(); ++label) {
        for (qsizetype i = 1; i < label->size(); ++i) {
            const model::Item &item = *label->at(i);
            Diagnostic &found = findings.add(item.ref(), u"name"_s,
                                             (item.kind == "instances"_L1
                                                  ? RuleText::tr("instances '%1' and '%2' both become the label '%3' in generated files; rename one of them")
                                                  : RuleText::tr("storages '%1' and '%2' both become the label '%3' in generated files; rename one of them"))
                                                 .arg(label->first()->name, item.name, label.key()));
            const QString same = item.kind == "instances"_L1 ? RuleText::tr("instance '%1' becomes it too") : RuleText::tr("storage '%1' becomes it too");
            for (const model::Item *other : *label) {
                if (other != &item)
                    found.related.append(findings.claimant(other->ref(), u"name"_s, same.arg(other->name)));
            }
        }
    }
}

void judgeLabels(const Subject &subject, Findings &findings)
{
    collide(findings, subject.configuration.instances);
    collide(findings, subject.configuration.storages);
}

void judgeImages(const Subject &subject, Findings &findings)
{
    for (const model::Instance *const each : subject.facts->withoutImage()) {
        const model::Instance &instance = *each;
        const yaml::Node written = instance.node.find(u"image");
        if (written.isScalar() && !written.isNull()) { // else the loader has said so
            findings.add(instance.ref(), u"image"_s,
                         RuleText::tr("Instance '%1' cannot be finalized without an image specified.").arg(instance.name));
            findings.rewordForSingleFile(RuleText::tr("`image` needs a name, such as linux."));
        }
    }
}

void judgeMachineTypes(const Subject &subject, Findings &findings)
{
    for (const model::Instance *const each : subject.facts->withoutSize()) {
        const model::Instance &instance = *each;
        if (!instance.node.entry(u"machine_type"))
            continue;
        const auto *runtime
            = subject.configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime);
        if (runtime) {
            findings.add(instance.ref(), u"machine_type"_s,
                         RuleText::tr("instance '%1': the machine type is empty, so it becomes the runtime's '%2'")
                             .arg(instance.name, runtime->defaultMachineType));
            findings.rewordForSingleFile(RuleText::tr("`machine_type` is empty. Write a type such as t3.large, or remove the key."));
        }
    }
}

// At each machine: there its size is written, and there a comment can say that the default is meant.
void judgeDefaultSizes(const Subject &subject, Findings &findings)
{
    for (const model::Instance *const each : subject.facts->withoutSize()) {
        const model::Instance &instance = *each;
        if (instance.node.entry(u"machine_type"))
            continue;
        const auto *runtime = subject.configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime);
        if (!runtime || runtime->defaultMachineType.isEmpty())
            continue;
        Diagnostic &found = findings.add(instance.ref(), u"machine_type"_s,
                                         RuleText::tr("instance '%1' names no machine_type, so it gets the default size of runtime '%2': '%3'")
                                             .arg(instance.name, runtime->name, runtime->defaultMachineType));
        found.related.append(findings.claimant(runtime->ref(), u"default_machine_type"_s, RuleText::tr("a change here resizes it")));
    }
}

// A machine of this cloud is given nothing of another's.
void judgeMountsElsewhere(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    // a type that nobody knows was told already, and is nowhere
    const auto isMisspelt = [&](const model::Builder &builder) {
        return !model::builderModel(u"storage_builders"_s, builder.type) && !model::isElsewhereType(builder.type)
            && !configuration.settings.config.knownTypes.contains(builder.type);
    };
    for (const model::Instance &instance : configuration.instances) {
        const auto mounted = subject.facts->mounted(instance);
        const auto isElsewhere = [&](const model::Storage *storage) { return storage && !subject.facts->of(*storage).builder; };
        if (std::ranges::none_of(mounted, isElsewhere)
            || !configuration.builderAs<model::TofuInstanceBuilder>(config::BuilderClass::Instance, instance.type))
            continue;
        for (qsizetype i = 0; i < instance.storages.size(); ++i) {
            const model::Storage *storage = mounted[size_t(i)];
            const model::Builder *builder = storage ? configuration.builder(config::BuilderClass::Storage, storage->type) : nullptr;
            if (builder && !subject.facts->of(*storage).builder && !isMisspelt(*builder))
                findings.add(instance, instance.storages[i].node,
                             RuleText::tr("instance '%1' mounts storage '%2' of '%3' (%4), which is externally managed; it will not be mounted")
                                 .arg(instance.name, storage->name, builder->name, builder->type));
        }
    }
}

// An image is there for an instance when it is baked on the instance's runtime.
void judgeImagesElsewhere(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    QHash<QString, const model::AwsRuntime *> runtimes;
    QHash<std::pair<const model::Image *, const model::AwsRuntime *>, bool> baked;
    const auto isBaked = [&](const model::Image &image, const model::AwsRuntime &runtime) {
        return image.runtimes.isEmpty() || std::ranges::any_of(image.runtimes, [&](const model::ImageRuntime &entry) {
            const model::Builder *builder = configuration.builder(config::BuilderClass::Image, entry.imageBuilder);
            return !builder || builder->runtime == runtime.name;
        });
    };
    for (const model::Instance &instance : configuration.instances) {
        const model::Image *image = subject.facts->imageOf(instance);
        if (!image)
            continue;
        auto known = runtimes.constFind(instance.runtime);
        if (known == runtimes.cend())
            known = runtimes.insert(instance.runtime, configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime));
        const model::AwsRuntime *runtime = *known;
        if (!runtime)
            continue;
        const std::pair both{image, runtime};
        auto here = baked.constFind(both);
        if (here == baked.cend())
            here = baked.insert(both, isBaked(*image, *runtime));
        if (!*here) {
            Diagnostic &found = findings.add(instance.ref(), u"image"_s,
                                             RuleText::tr("No provider-specific image for image '%1' of instance %2; the module call will not "
                                             "resolve an AMI: the image is not baked on runtime '%3'")
                                                 .arg(image->name, instance.name, runtime->name));
            found.related.append(findings.claimant(image->ref(), u"runtimes"_s, RuleText::tr("where it is baked")));
        }
    }
}

// An identity system with a registry of machines may know the name already; it is not asked.
void judgeClaims(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    struct Registry {
        const model::Group *group = nullptr;
        const model::Builder *builder = nullptr;
    };
    QHash<const model::Image *, Registry> registries; // of the images whose group is kept elsewhere
    for (const model::Image &image : configuration.images) {
        const model::Group *group = configuration.group(image.group);
        const model::Builder *builder = group ? configuration.builder(config::BuilderClass::Group, group->type) : nullptr;
        if (builder && !dynamic_cast<const model::PosixGroupBuilder *>(builder) && !identity::serverRegistryOf(*builder))
            registries.insert(&image, {group, builder});
    }
    if (registries.isEmpty())
        return;
    for (const model::Instance &instance : configuration.instances) {
        const auto [group, builder] = registries.value(subject.facts->imageOf(instance));
        if (builder)
            findings.add(instance.ref(), u"name"_s,
                         RuleText::tr("instance '%1': NOT JUDGED whether canonical hostname '%2' is already claimed: the server registry of group "
                         "'%3' belongs to '%4' (%5), which is realised elsewhere")
                             .arg(instance.name, canonicalHostname(subject, instance), group->name, builder->name, builder->type))
                .arguments = {{u"type"_s, builder->type}};
    }
}

} // namespace

QList<Rule> instanceRules()
{
    return {
        {u"instance.hostname"_s, Severity::Error, judgeHostnames},
        {u"names.label-collision"_s, Severity::Error, judgeLabels},
        {u"names.identifier"_s, Severity::Error, checkIdentifiers},
        {u"instance.image"_s, Severity::Error, judgeImages},
        {u"instance.machine-type"_s, Severity::Warning, judgeMachineTypes},
        {u"instance.default-size"_s, Severity::Info, judgeDefaultSizes},
        {u"instance.mount-elsewhere"_s, Severity::Warning, judgeMountsElsewhere},
        {u"instance.image-elsewhere"_s, Severity::Warning, judgeImagesElsewhere},
        {u"instance.claimed-hostname"_s, Severity::Info, judgeClaims},
    };
}

} // namespace csis::rules
