// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// References whose target is declared elsewhere in the project and does not fit, or is not there.
#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/naming.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/schema/binder.h"
#include "core/terraform/sources.h"
#include "core/yaml/edits.h"

#include <QDir>

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

/// What keeps the instances of one runtime from a storage of another.
struct MountObstacle
{
    QString key; ///< of the runtimes
    Severity severity;
    QString sentence;
};

std::optional<MountObstacle> obstacleBetween(const model::AwsRuntime &ofInstance,
                                             const model::AwsRuntime &ofStorage, model::StorageKind kind)
{
    using enum model::StorageKind;
    const auto differ = [](const QString &one, const QString &other) {
        return !one.isEmpty() && !other.isEmpty() && one != other;
    };
    const auto vpcOf = [](const model::AwsRuntime &runtime) {
        return runtime.networking && runtime.networking->network.startsWith("vpc-"_L1)
                   ? runtime.networking->network
                   : QString();
    };
    if (kind != S3 && differ(ofInstance.region, ofStorage.region))
        return {{u"region"_s, Severity::Error,
                 RuleText::tr("Instance '%1' cannot mount '%2', because their runtimes '%3' and '%4' are in "
                              "different regions.")}};
    // Accounts can share a VPC, and VPCs can be peered.
    if (kind == Efs && !vpcOf(ofInstance).isEmpty() && vpcOf(ofInstance) == vpcOf(ofStorage))
        return {};
    if (differ(ofInstance.accountId, ofStorage.accountId))
        return {
            {u"account_id"_s, kind == S3 ? Severity::Warning : Severity::Error,
             kind == S3
                 ? RuleText::tr("Instance '%1' can use '%2' only if the bucket's policy allows it, because "
                                "their runtimes '%3' and '%4' are in different accounts.")
                 : RuleText::tr("Instance '%1' cannot mount '%2', because their runtimes '%3' and '%4' "
                                "are in different accounts.")}};
    if (kind == Efs && differ(vpcOf(ofInstance), vpcOf(ofStorage)))
        return {{u"networking.network"_s, Severity::Warning,
                 RuleText::tr(
                     "Instance '%1' can mount '%2' only through a connection that you set up, because their "
                     "runtimes '%3' and '%4' are in different VPCs.")}};
    return {};
}

void checkMountRuntimes(const Subject &subject, Findings &findings)
{
    const config::Configuration &project = subject.configuration;
    if (project.builders.value(config::BuilderClass::Runtime).size() < 2)
        return;
    for (const model::Instance &instance : project.instances) {
        const auto *own =
            project.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime);
        for (const auto &[mount, storage] :
             std::views::zip(instance.storages, subject.facts->mounted(instance))) {
            const model::StorageBuilder *builder =
                own && storage ? subject.facts->of(*storage).builder : nullptr;
            const model::AwsRuntime *other = builder ? aws::runtimeOf(project, *builder) : nullptr;
            const std::optional<MountObstacle> obstacle =
                other && other != own ? obstacleBetween(*own, *other, builder->traits().kind) : std::nullopt;
            if (!obstacle)
                continue;
            Diagnostic &found =
                findings.add(instance, mount.node.find(u"name"),
                             obstacle->sentence.arg(instance.name, storage->name, own->name, other->name) +
                                 u' ' + RuleText::tr("Use builders of the same runtime for both."));
            found.severity = obstacle->severity;
            found.related = {
                findings.claimant(builder->ref(), u"runtime"_s, RuleText::tr("the storage's builder")),
                findings.claimant(other->ref(), obstacle->key, RuleText::tr("the storage's runtime")),
                findings.claimant(own->ref(), obstacle->key, RuleText::tr("the instance's runtime"))};
        }
    }
}

const model::Builder *builderOfAnyClass(const config::Configuration &project, const QString &name)
{
    for (const config::BuilderClass builderClass : project.builders.keys()) {
        if (const model::Builder *builder = project.builder(builderClass, safeName(name)))
            return builder;
    }
    return nullptr;
}

void checkApplyList(const config::Configuration &project, Findings &findings, const QString &key,
                    const model::ApplyFlag &flag, const QList<config::BuilderClass> &classes)
{
    QStringList known;
    QHash<QString, QString> nameOfAlias;
    for (const config::BuilderClass builderClass : classes) {
        for (const config::BuilderPtr &builder : project.builders.value(builderClass)) {
            known.append(builder->name);
            for (const QString &alias : builder->aliases + QStringList{builder->name})
                nameOfAlias.insert(alias, builder->name);
        }
    }
    const bool allowsSome =
        std::ranges::any_of(flag.names, [&](const QString &name) { return known.contains(name); });
    const QList<yaml::Node> written = yaml::asList(project.settings.configNode.find(key));
    for (const QString &name : flag.names) {
        if (known.contains(name) || config::isNone(name))
            continue;
        const QString exact = nameOfAlias.value(safeName(name));
        const bool isDeclared = builderOfAnyClass(project, name) != nullptr;
        const QString meant = isDeclared ? exact : didYouMean(safeName(name), known).value(0);
        Diagnostic &found = findings.add(
            terraform::settingsRef(), key,
            (!isDeclared ? RuleText::tr("`%1` names '%2', which is neither a builder nor a runtime.")
             : exact.isEmpty()
                 ? RuleText::tr("`%1` names '%2', whose root modules this list does not control.")
                 : RuleText::tr("`%1` does not match '%2', because it compares exact names."))
                    .arg(key, name) +
                u' ' +
                (meant.isEmpty() ? RuleText::tr("Write true, false, or some of: %1.").arg(known.join(u", "_s))
                                 : RuleText::tr("Write '%1'.").arg(meant)));
        // Two keys can share one list.
        if (isDeclared && allowsSome)
            found.severity = Severity::Warning;
        const auto node =
            std::ranges::find(written, name, [](const yaml::Node &one) { return one.text().trimmed(); });
        if (node == written.end())
            continue;
        found.where.range = node->range();
        if (!meant.isEmpty())
            found.fixes.append(schema::replaceFix(RuleText::tr("Write '%1'").arg(meant), found.where.file,
                                                  node->range(),
                                                  yaml::writeScalar(meant, yaml::Style::Flow)));
    }
}

void checkApplyLists(const Subject &subject, Findings &findings)
{
    using enum config::BuilderClass;
    const config::Configuration &project = subject.configuration;
    // A csis.yaml has config.unusable-value, and a project that does not load may lack builders.
    if (project.isSingleFile || !subject.loads)
        return;
    const model::ConfigMap &keys = project.settings.config;
    checkApplyList(project, findings, u"apply_identity"_s, keys.applyIdentity, {Group, User});
    checkApplyList(project, findings, u"apply_storage"_s, keys.applyStorage, {Runtime, Storage});
    checkApplyList(project, findings, u"apply_instances"_s, keys.applyInstances, {Runtime, Instance});
    checkApplyList(project, findings, u"apply_release"_s, keys.applyRelease, {Runtime, Image});
}

enum class ProgramKind { Unknown, OpenTofu, Packer, Other };

ProgramKind programNamed(const QString &name)
{
    static const QStringList others =
        u"ansible ansible-playbook aws aws-cli bash dash docker gcloud git python python3 sh ssh zsh"_s.split(
            u' ');
    if (name.contains("tofu"_L1) || name.contains("terraform"_L1) || name == "tf-aws"_L1)
        return ProgramKind::OpenTofu;
    if (name.contains("packer"_L1))
        return ProgramKind::Packer;
    return others.contains(name) ? ProgramKind::Other : ProgramKind::Unknown;
}

// No program is started for this, so one with an unknown name may be a wrapper.
void checkProgramOf(const Subject &subject, Findings &findings, const model::Builder &builder,
                    ProgramKind needed, QSet<const model::Executable *> &reported)
{
    const model::Executable *entry = subject.configuration.executable(builder.executable);
    if (!entry || dynamic_cast<const model::ElsewhereBuilder *>(&builder))
        return;
    const QString binary = live::binaryOf(*entry);
    const ProgramKind declared = programNamed(entry->type);
    const ProgramKind named = programNamed(binary.section(u'/', -1));
    const ProgramKind runs = named == ProgramKind::Unknown && declared != needed ? declared : named;
    // With a `version`, the program itself is asked.
    if (runs == needed || (runs == ProgramKind::Unknown && !entry->version.isEmpty()))
        return;
    const QString program = needed == ProgramKind::Packer ? u"Packer"_s : u"OpenTofu"_s;
    const bool isEntryAtFault =
        runs == ProgramKind::Unknown || declared == needed || programNamed(entry->name) == needed;
    if (!isEntryAtFault) {
        findings
            .add(builder.ref(), u"executable"_s,
                 RuleText::tr(
                     "Builder '%1' needs %2, but '%3' runs another program. Name the entry of `executables` "
                     "that runs %2.")
                     .arg(builder.name, program, entry->name))
            .related = {findings.claimant(entry->ref(), u"binary"_s, RuleText::tr("its program"))};
    } else if (!reported.contains(entry)) {
        reported.insert(entry);
        Diagnostic &found = findings.add(
            entry->ref(), u"binary"_s,
            (runs == ProgramKind::Unknown
                 ? RuleText::tr("Builder '%1' needs %2, and nothing shows that '%3' runs it. Add `version` "
                                "to have that checked.")
                 : RuleText::tr(
                       "Builder '%1' needs %2, but '%3' runs another program. Set `binary` to %2's program."))
                .arg(builder.name, program, entry->name));
        if (runs == ProgramKind::Unknown)
            found.severity = Severity::Info;
    }
}

void checkBuilderPrograms(const Subject &subject, Findings &findings)
{
    using enum config::BuilderClass;
    const config::Configuration &project = subject.configuration;
    QSet<const model::Executable *> reported;
    for (const config::BuilderPtr &builder :
         project.builders.value(Storage) + project.builders.value(Instance))
        checkProgramOf(subject, findings, *builder, ProgramKind::OpenTofu, reported);
    for (const config::BuilderPtr &builder : project.builders.value(Image)) {
        if (project.settings.config.bakeImages)
            checkProgramOf(subject, findings, *builder, ProgramKind::Packer, reported);
    }
}

// `init` copies the modules and writes a `uuid`. Any other project may only be generated here, and get its
// modules where it is applied.
void checkModulesExist(const Subject &subject, Findings &findings)
{
    const config::Configuration &project = subject.configuration;
    const QString base = QDir::cleanPath(project.settings.config.moduleSourceBase);
    const bool hadModules = !project.settings.uuid.isEmpty();
    const bool isOutside = base.startsWith(".."_L1) || base.startsWith(u'/');
    if (project.modules.missing.isEmpty() || project.isSingleFile || (isOutside && !hadModules))
        return;
    QStringList used;
    for (const Facts::Owner &owner : subject.facts->owners()) {
        if (owner.traits)
            used.append(u"aws_storage_"_s + owner.traits->capability);
    }
    for (const config::BuilderPtr &builder : project.builders.value(config::BuilderClass::Instance)) {
        if (dynamic_cast<const model::TofuInstanceBuilder *>(builder.get()) &&
            subject.facts->hasInstances(builder->name))
            used.append(u"aws_instance"_s);
    }
    QStringList missing = project.modules.missing;
    missing.removeIf([&](const QString &module) { return !used.contains(module); });
    if (missing.isEmpty())
        return;
    findings
        .advise(
            terraform::settingsRef(), u"module_source_base"_s,
            {RuleText::tr("No plan can start, because %1 lacks these modules: %2. Restore them from version "
                          "control, or correct `module_source_base`.")
                 .arg(project.settings.config.moduleSourceBase, missing.join(u", "_s)),
             hadModules ? QList{Remedies::upgradeModules()} : QList<Remedy>()})
        .severity = hadModules ? Severity::Error : Severity::Warning;
}

} // namespace

QList<Rule> referenceRules()
{
    return {
        {u"storage.unreachable"_s, Severity::Error, checkMountRuntimes},
        {u"config.apply-list"_s, Severity::Error, checkApplyLists},
        {u"executable.wrong-program"_s, Severity::Error, checkBuilderPrograms},
        {u"modules.missing"_s, Severity::Error, checkModulesExist},
    };
}

} // namespace csis::rules
