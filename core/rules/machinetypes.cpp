// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Instance types that are misspelled or do not fit the image.
#include "core/aws/imagearchitecture.h"
#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/config/runtimes.h"
#include "core/cost/instancetypes.h"
#include "core/rules/areas.h"
#include "core/rules/facts.h"
#include "core/rules/findings.h"
#include "core/secrets/markers.h"

#include <map>
#include <tuple>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

const QStringList &instanceTypeNames()
{
    static const QStringList names = [] {
        QStringList list;
        for (const cost::InstanceType &type : cost::instanceTypes())
            list.append(type.name);
        list.sort();
        return list;
    }();
    return names;
}

// For a name that is no mere typo, such as "g5.x" or "g5": the sizes of its family that fit best, or the same
// size in similar families.
QStringList typesNear(const QString &written)
{
    constexpr qsizetype most = 3;
    static const auto sizesByFamily = [] {
        QMap<QString, QStringList> families;
        for (const cost::InstanceType &type : cost::instanceTypes())
            families[type.name.section(u'.', 0, 0)].append(type.name.section(u'.', 1));
        return families;
    }();
    static const QStringList allFamilies = sizesByFamily.keys();
    const QString family = written.toLower().section(u'.', 0, 0).trimmed();
    const QString size = written.toLower().section(u'.', 1).trimmed();
    const bool isFamily = sizesByFamily.contains(family);
    QStringList near;
    for (const QString &one :
         isFamily ? QStringList{family} : didYouMean(family, allFamilies, allFamilies.size())) {
        const QStringList sizes = sizesByFamily.value(one);
        QStringList fitting = sizes;
        fitting.removeIf([&](const QString &other) { return !other.startsWith(size); });
        fitting += didYouMean(size, sizes);
        if (isFamily)
            fitting += sizes.filter(size) + sizes;
        for (const QString &other : std::as_const(fitting))
            near.append(one + u'.' + other);
    }
    near.removeDuplicates();
    return near.mid(0, most);
}

void checkMachineTypes(const Subject &subject, Findings &findings)
{
    const auto &opened = subject.configuration.opened;
    QHash<QString, std::pair<QString, QStringList>> known; // the corrected typo, or else the nearest types
    const auto check = [&](const model::Item &item, const QString &key, const QString &type) {
        if (type.isEmpty() || cost::instanceType(type) || secrets::isMarker(type))
            return;
        // A suggestion would reveal an encrypted value.
        if (!known.contains(type) && !(opened && opened->hidden.contains(type))) {
            const QString typo = didYouMean(type, instanceTypeNames()).value(0);
            known.insert(type, {typo, typo.isEmpty() ? typesNear(type) : QStringList{typo}});
        }
        const auto [typo, near] = known.value(type);
        QString message;
        if (!typo.isEmpty())
            message = RuleText::tr("'%1': '%2' is not a known instance type; did you mean '%3'?")
                          .arg(item.name, type, typo);
        else if (!near.isEmpty())
            message = RuleText::tr("'%1': '%2' is not a known instance type; similar types: %3")
                          .arg(item.name, type, near.join(u", "_s));
        else
            message = RuleText::tr("'%1': '%2' is not an instance type; use a name such as 't3.large'")
                          .arg(item.name, type);
        Diagnostic &problem = findings.add(item.ref(), key, message);
        if (!near.isEmpty())
            problem.arguments = {{u"key"_s, key}, {u"type"_s, type}, {u"suggestion"_s, near.first()}};
        if (near.size() > 1)
            problem.arguments.insert(u"alternatives"_s, near.sliced(1).join(u' '));
    };
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration))
        check(*runtime, u"default_machine_type"_s, runtime->defaultMachineType);
    for (const model::Instance &instance : subject.configuration.instances) {
        if (subject.configuration.builderAs<model::TofuInstanceBuilder>(config::BuilderClass::Instance,
                                                                        instance.type))
            check(instance, u"machine_type"_s, instance.machineType);
    }
}

void checkArchitectures(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    using Build = std::tuple<const model::Image *, const model::AwsRuntime *, QString>; // with its pin
    std::map<Build, QString> architectures;
    QHash<QString, const cost::InstanceType *> replacements;
    for (const model::Instance &instance : configuration.instances) {
        const auto *builder = configuration.builderAs<model::TofuInstanceBuilder>(
            config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
        const model::Image *image = subject.facts->imageOf(instance);
        if (!runtime || !image)
            continue;
        const cost::InstanceType *type = cost::instanceType(
            instance.machineType.isEmpty() ? runtime->defaultMachineType : instance.machineType);
        if (!type || type->architecture.isEmpty() || type->architecture.endsWith("_mac"_L1))
            continue;
        const bool isKept = subject.meta.launchParams.value(instance.name).launched &&
                            !subject.meta.pins.pendingReplacements.contains(instance.name);
        const QString pin = instance.imagePolicy == "follow"_L1 ? QString()
                            : isKept ? subject.meta.pins.instances.value(instance.name)
                                     : aws::heldPin(configuration, subject.meta, instance, runtime->name);
        const auto [known, isNew] = architectures.try_emplace({image, runtime, pin});
        QString &architecture = known->second;
        if (isNew)
            architecture = aws::imageArchitecture(configuration, subject.meta, *image, runtime->name, pin);
        if (architecture.isEmpty() || architecture == type->architecture)
            continue;
        const cost::InstanceType *&nearest = replacements[type->name];
        if (!nearest)
            nearest = cost::nearestType(*type, architecture);
        findings
            .add(instance.ref(), u"machine_type"_s,
                 RuleText::tr("instance '%1': '%2' is an %3 type, but its AMI of image '%4' is %5; use a "
                              "type such as '%6'")
                     .arg(instance.name, type->name, type->architecture, image->name, architecture,
                          nearest->name))
            .arguments = {
            {u"key"_s, u"machine_type"_s}, {u"type"_s, type->name}, {u"suggestion"_s, nearest->name}};
    }
}

} // namespace

QList<Rule> machineTypeRules()
{
    return {
        {u"instance.unknown-machine-type"_s, Severity::Warning, checkMachineTypes},
        {u"instance.architecture"_s, Severity::Warning, checkArchitectures},
    };
}

} // namespace csis::rules
