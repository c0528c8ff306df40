// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/plan.h"

#include <QJsonObject>
#include <QVariant>

namespace csis::desk {

inline QStringList jsonStrings(const QJsonValue &array)
{
    return array.toVariant().toStringList();
}

/// Reads one entry of "changes" in the JSON form of a gate result.
gate::Change parseGateChange(const QJsonObject &object);

} // namespace csis::desk
