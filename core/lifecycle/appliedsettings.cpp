// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/appliedsettings.h"

#include "core/aws/serviceroles.h"
#include "core/aws/storagetype.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

QMap<QString, QString> withoutSecrets(const config::Configuration &configuration,
                                      QMap<QString, QString> values)
{
    for (QString &value : values) {
        if (!isPublicValue(configuration, value))
            value.clear();
    }
    return values;
}

} // namespace

bool isPublicValue(const config::Configuration &configuration, const QString &value)
{
    const auto &opened = configuration.opened;
    return !std::ranges::contains(configuration.encryptedValues, value, &config::EncryptedValue::plain) &&
           (!opened || (opened->conceal(value) == value && !std::ranges::contains(opened->texts, value)));
}

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const model::Storage &storage)
{
    const config::Configuration &configuration = scope.configuration;
    const auto *builder =
        configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(configuration, *builder) : nullptr;
    record.settings.clear();
    record.tags.clear();
    const aws::StorageView view = aws::viewOf(scope, storage, {});
    if (!runtime || storage.state != "active"_L1 || !view.fileSystemId.isEmpty())
        return;
    const aws::StorageRootView root = aws::viewOf(scope, *builder, *runtime);
    const aws::StorageType &type = aws::StorageType::of(root.capability);
    model::Tags tags = type.moduleTags(root, view);
    tags.insert(aws::declaredTags(root, view));
    record.settings = withoutSecrets(configuration, type.settings(view));
    record.tags = withoutSecrets(configuration, tags);
}

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const aws::InstanceView &instance,
                    int rootVolumeSize)
{
    const config::Configuration &configuration = scope.configuration;
    model::Tags tags{{u"Name"_s, instance.name}};
    tags.insert(instance.tags);
    if (const QString project = aws::configTag(configuration.settings); !project.isEmpty())
        tags.insert(u"csis_config"_s, project);
    const auto *runtime =
        configuration.builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, instance.runtime.name);
    if (instance.schedule && runtime)
        tags.insert(u"csis_schedule"_s,
                    aws::serviceRoleName(configuration.settings, *runtime, aws::schedulesPurpose));
    QMap<QString, QString> settings{{u"machine_type"_s, instance.machineType}};
    if (const int size = std::max(rootVolumeSize, instance.rootVolumeSize.value_or(0)); size > 0)
        settings.insert(u"root_volume_size"_s, QString::number(size));
    record.settings = withoutSecrets(configuration, settings);
    record.tags = withoutSecrets(configuration, tags);
}

} // namespace csis::lifecycle
