// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/names.h"
#include "core/model/item.h"

namespace csis::aws {

inline constexpr QLatin1StringView storagesKind{"storages"};
inline constexpr QLatin1StringView instancesKind{"instances"};

/// The address of the module call of a storage or an instance.
inline QString moduleAddress(const model::ItemRef &item)
{
    return QStringLiteral("module.") + item.kind.chopped(1) + u'_' + hclLabel(item.name);
}

/// The address, within a storage's module, of the resource that holds the data.
QString dataAddress(const QString &capability);

} // namespace csis::aws
