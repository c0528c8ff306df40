// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/appliedsettings.h"

#include "core/aws/settingstable.h"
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

template<typename Call>
QMap<QString, QString> trackedValues(const QList<aws::Setting<Call>> &rows, const Call &call)
{
    QMap<QString, QString> values;
    for (const aws::Setting<Call> &row : rows) {
        const hcl::Value value = row.tracking == aws::Tracking::None ? hcl::Value() : row.value(call);
        if (value.kind() == hcl::Value::Kind::Number)
            values.insert(row.key, QString::number(value.number()));
        else if (value.kind() == hcl::Value::Kind::Boolean)
            values.insert(row.key, value.boolean() ? u"true"_s : u"false"_s);
        else if (!value.isNull())
            values.insert(row.key, QString::fromUtf8(value.bytes()));
        else if (!row.moduleDefault.isEmpty())
            values.insert(row.key, row.moduleDefault);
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
    aws::StorageView view = aws::viewOf(scope, storage, {});
    view.recorded.settings.clear(); // what only a change of type needed is not a setting
    if (!runtime || storage.state != "active"_L1 || !view.fileSystemId.isEmpty())
        return;
    const aws::StorageRootView root = aws::viewOf(scope, *builder, *runtime);
    model::Tags tags = aws::StorageType::of(root.capability).moduleTags(root, view);
    tags.insert(aws::declaredTags(root, view));
    record.settings =
        withoutSecrets(configuration, trackedValues(aws::storageSettings(root.kind), {root, view}));
    record.tags = withoutSecrets(configuration, tags);
}

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, aws::InstanceView instance,
                    int rootVolumeSize)
{
    const config::Configuration &configuration = scope.configuration;
    const auto &builder = *configuration.builderAs<model::TofuInstanceBuilder>(
        config::BuilderClass::Instance, configuration.instance(instance.name)->type);
    const aws::InstanceRootView root = aws::viewOf(scope, builder, *aws::runtimeOf(configuration, builder));
    model::Tags tags{{u"Name"_s, instance.name}};
    tags.insert(aws::declaredTags(root, instance));
    if (instance.schedule)
        tags.insert(u"csis_schedule"_s, root.scheduleRole);
    if (rootVolumeSize > instance.rootVolumeSize.value_or(0))
        instance.rootVolumeSize = rootVolumeSize;
    record.settings = withoutSecrets(configuration, trackedValues(aws::instanceSettings(), {root, instance}));
    record.tags = withoutSecrets(configuration, tags);
}

} // namespace csis::lifecycle
