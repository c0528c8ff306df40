// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Builders and items that are valid, but for which nothing is generated.
#include "core/base/names.h"
#include "core/base/suggest.h"
#include "core/identity/serverregistry.h"
#include "core/model/registry.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using config::BuilderClass;

/// Whether the Python program has such a type for this class of builder.
bool isExternalType(BuilderClass builderClass, const QString &type)
{
    switch (builderClass) {
    case BuilderClass::Runtime:
        return type == "gcloud"_L1;
    case BuilderClass::Storage:
        return type.startsWith("tf-gcp"_L1);
    case BuilderClass::Instance:
        return type == "tofu-gce"_L1;
    case BuilderClass::Image:
        return type.startsWith("packer-g"_L1);
    case BuilderClass::Group:
    case BuilderClass::User:
        return type.startsWith("okta-"_L1);
    default:
        return false;
    }
}

enum class Support { Built, External, Unknown, Rejected };

Support supportOf(const config::Configuration &configuration, BuilderClass builderClass, const QString &type)
{
    if (model::builderModel(config::builderKey(builderClass), type))
        return Support::Built;
    if (isExternalType(builderClass, type) || configuration.settings.config.knownTypes.contains(type))
        return Support::External;
    return model::isElsewhereType(type) ? Support::Unknown : Support::Rejected;
}

void checkUnknownTypes(const Subject &subject, Findings &findings)
{
    for (const auto &[builderClass, builders] : subject.configuration.builders.asKeyValueRange()) {
        const QString key = config::builderKey(builderClass);
        for (const config::BuilderPtr &builder : builders) {
            if (supportOf(subject.configuration, builderClass, builder->type) != Support::Unknown)
                continue;
            const QString result =
                builderClass == BuilderClass::Image ? RuleText::tr("it is read as packer-ebs")
                : builderClass == BuilderClass::Mod ? RuleText::tr("it is read as bash-remote")
                                                    : RuleText::tr("nothing is generated for it");
            findings.add(*builder, builder->node.find(u"type"),
                         RuleText::tr("'%1': '%2' is not a known type of %3, so %4")
                                 .arg(builder->name, builder->type, key, result) +
                             didYouMeanText(didYouMean(builder->type, model::builderTypes(key))));
        }
    }
}

void checkUnbuiltItem(const config::Configuration &configuration, Findings &findings, const model::Item &item,
                      BuilderClass builderClass, const QString &builderName)
{
    const model::Builder *builder = configuration.builder(builderClass, builderName);
    const Support support =
        builder ? supportOf(configuration, builderClass, builder->type) : Support::Rejected;
    const model::Builder *runtime =
        builder ? configuration.builder(BuilderClass::Runtime, builder->runtime) : nullptr;
    const bool isOutsideAws =
        runtime && supportOf(configuration, BuilderClass::Runtime, runtime->type) == Support::External;
    if (support == Support::Rejected || (support == Support::Built && !isOutsideAws))
        return;
    const model::Builder &cause = support == Support::Built ? *runtime : *builder;
    findings.add(item.ref(), u"name"_s,
                 RuleText::tr("%1 '%2' will not be created: CSIS Studio generates nothing for '%3' (%4)")
                     .arg(model::className(item.kind), item.name, cause.name, cause.type));
}

void checkUnbuilt(const Subject &subject, Findings &findings)
{
    const config::Configuration &configuration = subject.configuration;
    bool hasExternal = false;
    for (const auto &[builderClass, builders] : configuration.builders.asKeyValueRange()) {
        for (const config::BuilderPtr &builder : builders) {
            const Support support = supportOf(configuration, builderClass, builder->type);
            hasExternal = hasExternal || support != Support::Built;
            if (support == Support::External && !identity::hasIdentityRoot(*builder))
                findings.add(
                    *builder, builder->node.find(u"type"),
                    RuleText::tr("'%1' (%2) is externally managed: CSIS Studio generates nothing for it")
                        .arg(builder->name, builder->type));
        }
    }
    if (!hasExternal)
        return;
    for (const model::Storage &storage : configuration.storages)
        checkUnbuiltItem(configuration, findings, storage, BuilderClass::Storage, storage.type);
    for (const model::Instance &instance : configuration.instances)
        checkUnbuiltItem(configuration, findings, instance, BuilderClass::Instance, instance.type);
}

} // namespace

QList<Rule> unbuiltRules()
{
    return {
        {u"builder.unknown-type"_s, Severity::Warning, checkUnknownTypes},
        {u"config.not-generated"_s, Severity::Warning, checkUnbuilt},
    };
}

} // namespace csis::rules
