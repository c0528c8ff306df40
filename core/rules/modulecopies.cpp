// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Copies of the modules that are older than the keys which the project uses.
#include "core/aws/grantpolicies.h"
#include "core/aws/instanceroot.h"
#include "core/aws/pythonmodules.h"
#include "core/aws/settingstable.h"
#include "core/base/remedies.h"
#include "core/config/modulereleases.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

QByteArray wordsOf(QByteArray module)
{
    return module.replace('"', ' ').replace('{', ' ').simplified();
}

/// The rows whose variable the project's copy of a module lacks. With current modules there are none, and
/// no item is looked at.
template<typename Row>
QList<Row> unsupportedRows(const Subject &subject, const QString &module, QList<Row> rows)
{
    const auto text = subject.moduleVariables.constFind(module);
    if (text == subject.moduleVariables.cend())
        return {};
    const QByteArray words = wordsOf(*text);
    rows.removeIf([&](const Row &row) {
        return row.variable.isEmpty() || words.contains("variable " + row.variable + ' ');
    });
    return rows;
}

void warnOfOldModules(Findings &findings, const model::ItemRef &item, const QString &key,
                      const QString &sentence)
{
    findings.advise(item, key, {sentence, {Remedies::upgradeModules()}}).severity = Severity::Warning;
}

// Without `otherFix`, newer modules help.
template<typename Call>
void reportEmitted(Findings &findings, QStringView noun, const QList<aws::Setting<Call>> &rows,
                   const Call &call, QStringView otherFix = {})
{
    QStringList keys;
    for (const aws::Setting<Call> &row : rows) {
        if (!keys.contains(row.key) && !row.value(call).isNull())
            keys.append(row.key);
    }
    for (const QString &key : std::as_const(keys)) {
        if (otherFix.isEmpty())
            findings.advise(
                call.item.ref(), key,
                {RuleText::tr("The project's modules do not support `%1`, which %2 uses. Upgrade them.")
                     .arg(key, call.item.name),
                 {Remedies::upgradeModules()}});
        else
            findings.add(call.item.ref(), key,
                         RuleText::tr("%1 '%2': the project's modules do not support `%3`; %4")
                             .arg(noun, call.item.name, key, otherFix));
    }
}

// That needs no variable, so only the module's text shows it.
void checkRootVolumeTags(const Subject &subject, Findings &findings)
{
    const QByteArray module = subject.moduleVariables.value(u"aws_instance"_s);
    if (module.isEmpty() || module.contains("aws_default_tags") || config::isReleasedModule(module))
        return;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        if (!runtime || runtime->defaultTags.isEmpty() || owner.instances.isEmpty())
            continue;
        warnOfOldModules(findings, runtime->ref(), u"default_tags"_s,
                         RuleText::tr("The project's modules are from an earlier version, so its tags "
                                      "do not stay on root volumes. Upgrading them replaces nothing."));
        return;
    }
}

// These fixes have no variable, but each came together with one. A run upgrades an unedited copy by itself.
void checkSafetyFixes(const Subject &subject, Findings &findings)
{
    const auto lacks = [&](const QString &module, const QByteArray &variable) {
        const QByteArray text = subject.moduleVariables.value(module);
        return !text.isEmpty() && config::versionOfModule(text) == 0 &&
               !wordsOf(text).contains("variable " + variable + ' ') && !config::isReleasedModule(text) &&
               !aws::isPythonEfsModule(text);
    };
    const auto report = [&](const QString &module, const QString &fault) {
        // Upgrading the Python program's modules changes deployed resources, so that is the user's decision.
        const bool isOurs = subject.moduleVariables.value(module).contains("CSIS Studio contributors");
        const QString sentence =
            isOurs
                ? RuleText::tr("The project's module %1 is an edited copy from an earlier version, and %2. "
                               "Upgrade it, and then repeat your edits from the backup.")
                : RuleText::tr("The project's module %1 %2. Upgrading it replaces nothing.");
        findings
            .advise(terraform::settingsRef(), u"module_source_base"_s,
                    {sentence.arg(module, fault), {Remedies::upgradeModules()}})
            .severity = isOurs ? Severity::Error : Severity::Warning;
    };
    const auto isEfs = [&](const model::Storage &storage) {
        return subject.configuration.builderAs<model::EfsBuilder>(config::BuilderClass::Storage,
                                                                  storage.type) != nullptr;
    };
    if (const QString module = u"aws_instance"_s;
        !subject.configuration.instances.isEmpty() && lacks(module, "root_volume_size"))
        report(module, RuleText::tr("creates unencrypted root volumes"));
    if (const QString module = u"aws_storage_efs"_s;
        std::ranges::any_of(subject.configuration.storages, isEfs) && lacks(module, "require_access_points"))
        report(module, RuleText::tr("lets every user act as root on a file system"));
    const auto hasOnly = [&](const QString &module, const QByteArray &old, const QByteArray &fix) {
        const QByteArray text = subject.moduleVariables.value(module);
        return text.contains(old) && !text.contains(fix) && !config::isReleasedModule(text);
    };
    for (const QString &module : {u"aws_instance"_s, u"aws_bootstrap"_s}) {
        if (!subject.configuration.instances.isEmpty() &&
            hasOnly(module, "/csis/$", aws::readersTagPrefix.data()))
            report(module, RuleText::tr("lets each instance read the accounts of the others"));
    }
    const auto isPublicBucket = [&](const model::Storage &storage) {
        return storage.publicRead && !aws::bucketOf(subject.configuration, storage).isEmpty();
    };
    if (const QString module = u"aws_storage_s3"_s;
        std::ranges::any_of(subject.configuration.storages, isPublicBucket) &&
        hasOnly(module, "aws_s3_bucket_policy", "ignore_changes"))
        report(module, RuleText::tr("opens a bucket with `public_read` to every instance"));
}

void checkModuleCopies(const Subject &subject, Findings &findings)
{
    if (subject.moduleVariables.isEmpty())
        return;
    const aws::Scope scope{.configuration = subject.configuration, .meta = subject.meta};
    for (const aws::StorageOwner &owner : aws::storageOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        const model::StorageTraits traits = owner.builder->traits();
        const auto rows = unsupportedRows(subject, u"aws_storage_"_s + traits.capability,
                                          aws::storageSettings(traits.kind));
        if (!runtime || rows.isEmpty())
            continue;
        const aws::StorageRootView root = aws::viewOf(scope, *owner.builder, *runtime);
        for (const model::Storage *storage : owner.storages) {
            const aws::StorageView view = aws::viewOf(scope, *storage, {});
            if (!aws::isLive(root, view))
                continue;
            if (aws::isPythonEfsModule(subject.moduleVariables.value(u"aws_storage_"_s + traits.capability)))
                reportEmitted(
                    findings, RuleText::tr("storage"), rows, {root, view},
                    RuleText::tr("remove the key, because the Python program's EFS module cannot be upgraded "
                                 "while it is in use"));
            else
                reportEmitted(findings, RuleText::tr("storage"), rows, {root, view});
        }
    }
    checkRootVolumeTags(subject, findings);
    checkSafetyFixes(subject, findings);
    const auto rows = unsupportedRows(subject, u"aws_instance"_s, aws::instanceSettings());
    if (rows.isEmpty() || subject.configuration.instances.isEmpty())
        return;
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        if (!runtime)
            continue;
        const aws::InstanceRootView root = aws::viewOf(scope, *owner.builder, *runtime);
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            const aws::InstanceView view = views.of(*instance);
            reportEmitted(findings, RuleText::tr("instance"), rows, {root, view});
            if (view.isLive && view.firstBoot && !view.publishesAccounts)
                warnOfOldModules(
                    findings, view.ref(), u"image"_s,
                    RuleText::tr("The project's modules cannot publish the accounts of %1, so a "
                                 "removed user keeps access while it is stopped. Upgrade the modules.")
                        .arg(view.name));
        }
    }
}

} // namespace

QList<Rule> moduleCopyRules()
{
    return {
        {u"modules.outdated"_s, Severity::Error, checkModuleCopies},
    };
}

} // namespace csis::rules
