// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/placeholderoutputs.h"

#include "core/base/names.h"
#include "core/hcl/body.h"
#include "core/model/storages.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::aws {

QByteArray placeholderOutputs(const config::Configuration &configuration, const QStringList &instances)
{
    QList<hcl::MapEntry> points;
    for (const QString &group : configuration.names(u"groups"_s))
        points.append({group, u"fsap-00000000"_s});
    const hcl::Value output = hcl::Value::map({{u"volume_id"_s, u"vol-00000000"_s},
                                               {u"file_system_id"_s, u"fs-00000000"_s},
                                               {u"security_group_id"_s, u"sg-00000000"_s},
                                               {u"public_read_access_point_id"_s, u"fsap-00000000"_s},
                                               {u"access_point_ids"_s, hcl::Value::map(points)}});
    QMap<QString, QList<hcl::MapEntry>> byBuilder;
    for (const model::Storage &storage : configuration.storages) {
        if (std::ranges::any_of(instances,
                                [&](const QString &name) {
                                    const model::Instance *instance = configuration.instance(name);
                                    return instance && std::ranges::contains(instance->storages, storage.name,
                                                                             &model::StorageMapping::storage);
                                }) &&
            configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type))
            byBuilder[storage.type].append({u"storage_"_s + hclLabel(storage.name), output});
    }
    hcl::Body file;
    for (const auto &[builder, outputs] : byBuilder.asKeyValueRange())
        file.block("data", {u"terraform_remote_state"_s, superSafeName(builder)})
            .attribute("defaults", hcl::Value::map(outputs));
    return hcl::write(file).text;
}

} // namespace csis::aws
