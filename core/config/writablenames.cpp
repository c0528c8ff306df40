// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/writablenames.h"

using namespace Qt::StringLiterals;

namespace csis::config {

bool isOnlyImplied(const Configuration &configuration, const QString &kind)
{
    return configuration.isSingleFile && kind != "storage_builders"_L1 &&
           (kind == "groups"_L1 || kind.endsWith("_builders"_L1));
}

QStringList writableNames(const Configuration &configuration, const QString &kind)
{
    if (isOnlyImplied(configuration, kind))
        return {};
    if (!configuration.isSingleFile || kind != "storage_builders"_L1)
        return configuration.names(kind);
    QStringList types;
    for (const BuilderPtr &builder : configuration.builders.value(BuilderClass::Storage))
        types.append(builder->aliases.value(0, builder->name));
    return types;
}

} // namespace csis::config
