// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Copies of the modules that are older than the keys which the project uses.
#include "core/aws/instanceroot.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

bool lacksVariable(const Subject &subject, const QString &module, const QByteArray &variable)
{
    const auto text = subject.moduleVariables.constFind(module);
    return text != subject.moduleVariables.cend() && !text->contains('"' + variable + '"');
}

void reportKey(Findings &findings, const model::Item &item, const QString &key)
{
    findings.add(item.ref(), key,
                 u"%1 '%2': the project's modules do not support `%3`; run `upgrade-modules --write`"_s.arg(
                     item.kind.chopped(1), item.name, key));
}

void checkInstanceModule(const Subject &subject, Findings &findings)
{
    const auto lacks = [&](const QByteArray &variable) {
        return lacksVariable(subject, u"aws_instance"_s, variable);
    };
    const bool lacksRootSize = lacks("root_volume_size");
    const bool lacksSchedule = lacks("schedule");
    if (subject.configuration.instances.isEmpty() || !(lacksRootSize || lacksSchedule))
        return;
    if (lacksRootSize)
        findings
            .add(
                terraform::settingsRef(), u"module_source_base"_s,
                u"the project's modules are from an earlier version and create unencrypted root volumes; run "
                "`upgrade-modules --write`, which replaces nothing, and then `validate --account` to check the instance roles"_s)
            .severity = Severity::Warning;
    if (subject.configuration.settings.config.liveUpdates && lacks("accounts"))
        findings.add(terraform::settingsRef(), u"live_updates"_s,
                     u"the project's modules do not support `live_updates`; run `upgrade-modules --write`"_s);
    const aws::Scope scope{.configuration = subject.configuration, .meta = subject.meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        if (!runtime)
            continue;
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            if (lacksSchedule && instance->schedule)
                reportKey(findings, *instance, u"schedule"_s);
            if (lacksRootSize && views.of(*instance).rootVolumeSize)
                findings.add(
                    instance->ref(), u"root_volume_size"_s,
                    u"instance '%1': the project's modules cannot size a root volume; run `upgrade-modules --write`"_s
                        .arg(instance->name));
        }
    }
}

void checkModuleCopies(const Subject &subject, Findings &findings)
{
    checkInstanceModule(subject, findings);
    for (const model::Storage &storage : subject.configuration.storages) {
        const model::StorageTraits *traits = subject.facts->of(storage).traits;
        const auto check = [&](bool isSet, const QByteArray &key) {
            if (isSet && lacksVariable(subject, u"aws_storage_"_s + traits->capability, key))
                reportKey(findings, storage, QString::fromLatin1(key));
        };
        if (!traits || subject.moduleVariables.isEmpty())
            continue;
        check(storage.backup && storage.backup->enabled, "backup");
        check(traits->archives && storage.throughput, "throughput");
        check(traits->archives && !storage.snapshotId.isEmpty(), "snapshot_id");
    }
}

} // namespace

QList<Rule> moduleCopyRules()
{
    // clang-format off
    return {
        {u"modules.outdated"_s, u"The project's modules support the keys that it uses"_s, Severity::Error, checkModuleCopies,
         u"A project keeps its own copy of the modules. Older copies create unencrypted root volumes, which is a warning, "
         "and lack newer keys, which is an error if the project uses one. Checked by `validate` and by runs."_s,
         u"Run `upgrade-modules --write`. Running instances are not changed."_s, {}, {}, true},
    };
    // clang-format on
}

} // namespace csis::rules
