// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Root volume sizes, and copies of the modules that predate them.
#include "core/aws/instanceroot.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

constexpr int largestRootVolume = 65536;

void checkRootVolumeSizes(const Subject &subject, Findings &findings)
{
    const auto check = [&](const model::Item &item, const QString &key, std::optional<int> size) {
        if (size && (*size < 1 || *size > largestRootVolume))
            findings.add(item.ref(), key, u"'%1': `%2` must be from 1 to 65536 GiB"_s.arg(item.name, key));
    };
    for (const model::Instance &instance : subject.configuration.instances)
        check(instance, u"root_volume_size"_s, instance.rootVolumeSize);
    for (const model::Image &image : subject.configuration.images)
        check(image, u"primary_disk_size"_s, image.primaryDiskSize);
}

void checkModuleCopy(const Subject &subject, Findings &findings)
{
    if (!subject.hasOldInstanceModule || subject.configuration.instances.isEmpty())
        return;
    const QString advice = u"the project's modules are from an earlier version and create unencrypted root "
                           "volumes; run `upgrade-modules --write`, which replaces nothing, and then "
                           "`validate --account` to check the instance roles"_s;
    findings.add(terraform::settingsRef(), u"module_source_base"_s, advice).severity = Severity::Warning;
    const QString tooOld =
        u"instance '%1': the project's modules cannot size a root volume; run `upgrade-modules --write`"_s;
    const aws::Scope scope{.configuration = subject.configuration, .meta = subject.meta};
    for (const aws::InstanceOwner &owner : aws::instanceOwners(subject.configuration)) {
        const model::AwsRuntime *runtime = aws::runtimeOf(subject.configuration, *owner.builder);
        if (!runtime)
            continue;
        aws::InstanceViews views(scope, *runtime);
        for (const model::Instance *instance : owner.instances) {
            if (views.of(*instance).rootVolumeSize)
                findings.add(instance->ref(), u"root_volume_size"_s, tooOld.arg(instance->name));
        }
    }
}

} // namespace

QList<Rule> rootVolumeRules()
{
    // clang-format off
    return {
        {u"limits.root-volume-size"_s, u"A root volume's size is within AWS's limits"_s, Severity::Error, checkRootVolumeSizes,
         u"EC2 rejects any other size. The size must also be at least that of the AMI, which only AWS checks."_s,
         u"Correct the size, or remove the key to use the AMI's size."_s, u"root_volume_size: 0"_s, u"root_volume_size: 30"_s},
        {u"modules.outdated"_s, u"The project's modules encrypt and size root volumes"_s, Severity::Error, checkModuleCopy,
         u"A project keeps its own copy of the modules. Older copies create unencrypted root volumes, which is a warning, "
         "and cannot set their size, which is an error if an instance needs it. Checked by `validate` and by runs."_s,
         u"Run `upgrade-modules --write`. Running instances are not changed."_s, {}, {}, true},
    };
    // clang-format on
}

} // namespace csis::rules
