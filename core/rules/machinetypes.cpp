// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Misspelled instance types.
#include "core/base/names.h"
#include "core/config/runtimes.h"
#include "core/live/awstables.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

void checkMachineTypes(const Subject &subject, Findings &findings)
{
    QHash<QString, QString> suggestions; // empty for a type that exists or resembles none
    const auto check = [&](const model::Item &item, const QString &key, const QString &type) {
        if (type.isEmpty())
            return;
        if (!suggestions.contains(type))
            suggestions.insert(type, live::instanceTypes().contains(type)
                                         ? QString()
                                         : didYouMean(type, live::instanceTypes()).value(0));
        if (const QString suggestion = suggestions.value(type); !suggestion.isEmpty())
            findings
                .add(item.ref(), key,
                     u"'%1': '%2' is not a known instance type; did you mean '%3'?"_s.arg(item.name, type,
                                                                                          suggestion))
                .arguments = {{u"key"_s, key}, {u"type"_s, type}, {u"suggestion"_s, suggestion}};
    };
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration))
        check(*runtime, u"default_machine_type"_s, runtime->defaultMachineType);
    for (const model::Instance &instance : subject.configuration.instances) {
        if (subject.configuration.builderAs<model::TofuInstanceBuilder>(config::BuilderClass::Instance,
                                                                        instance.type))
            check(instance, u"machine_type"_s, instance.machineType);
    }
}

} // namespace

QList<Rule> machineTypeRules()
{
    // clang-format off
    return {
        {u"instance.unknown-machine-type"_s, u"An instance type is spelled correctly"_s, Severity::Warning, checkMachineTypes,
         u"EC2 rejects an unknown type only during the apply. The list of types is botocore's, so a very new type can be reported too."_s,
         u"Correct the name, or suppress the warning."_s, u"machine_type: t3.larg"_s, u"machine_type: t3.large"_s},
    };
    // clang-format on
}

} // namespace csis::rules
