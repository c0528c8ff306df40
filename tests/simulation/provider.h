// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/simulation/interpreter.h"

// What the simulation knows of the AWS provider.
namespace csis::test {

QJsonObject readDataSource(const ConfiguredResource &source);
/// The attributes after an apply. `before` is empty for a new resource, which gets its ID here.
QJsonObject plannedAttributes(const ConfiguredResource &resource, const QJsonObject &before);
/// The changed attributes that AWS cannot change in place.
QStringList forcesReplacement(const QString &type, const QJsonObject &before, const QJsonObject &after);

} // namespace csis::test
