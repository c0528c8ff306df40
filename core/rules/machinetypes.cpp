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

void checkMachineTypes(const Subject &subject, Findings &findings)
{
    QHash<QString, QString> suggestions; // empty for a type that exists or resembles none
    const auto check = [&](const model::Item &item, const QString &key, const QString &type) {
        if (type.isEmpty())
            return;
        if (!suggestions.contains(type))
            suggestions.insert(
                type, cost::instanceType(type) ? QString() : didYouMean(type, instanceTypeNames()).value(0));
        if (const QString suggestion = suggestions.value(type); !suggestion.isEmpty())
            findings
                .add(item.ref(), key,
                     RuleText::tr("'%1': '%2' is not a known instance type; did you mean '%3'?")
                         .arg(item.name, type, suggestion))
                .arguments = {{u"key"_s, key}, {u"type"_s, type}, {u"suggestion"_s, suggestion}};
        else if (!type.contains(u'.') || type.contains(u' ') || type.startsWith(u'.') || type.endsWith(u'.'))
            findings.add(item.ref(), key,
                         RuleText::tr("'%1': '%2' is not an instance type; use a name such as 't3.large'")
                             .arg(item.name, type));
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
