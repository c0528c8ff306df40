// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/serviceroles.h"

#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::aws {

QString serviceRoleName(const model::GlobalSettings &settings, const model::AwsRuntime &runtime,
                        QLatin1StringView purpose)
{
    constexpr qsizetype longestProject = 32; // IAM allows 64 characters
    constexpr qsizetype digestLength = 6;
    QString project = superSafeName(settings.lastingId()).replace(u'_', u'-');
    if (project.size() > longestProject)
        project =
            project.left(longestProject - digestLength) + sha256Hex(project.toUtf8()).left(digestLength);
    return u"csis-%1-%2-%3"_s.arg(project, runtime.region, purpose);
}

QMap<QString, QString> serviceRolesOf(const config::Configuration &configuration,
                                      const model::AwsRuntime &runtime)
{
    using enum config::BuilderClass;
    QMap<QString, QString> roles;
    const auto add = [&](const model::Builder *builder, QLatin1StringView purpose) {
        if (builder && runtimeOf(configuration, *builder) == &runtime)
            roles.insert(serviceRoleName(configuration.settings, runtime, purpose), purpose);
    };
    for (const model::Storage &storage : configuration.storages) {
        if (storage.backup && storage.backup->enabled)
            add(configuration.builderAs<model::EbsBuilder>(Storage, storage.type), backupsPurpose);
    }
    for (const model::Instance &instance : configuration.instances) {
        if (instance.schedule && !instance.ephemeral)
            add(configuration.builder(Instance, instance.type), schedulesPurpose);
    }
    return roles;
}

} // namespace csis::aws
