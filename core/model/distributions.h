// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::model {

/// A named image. Deployed projects depend on these values, so an entry never changes.
struct Distribution
{
    QString name;
    QString osType;
    QString parameter; ///< with %1 for the architecture, as `x86` spells it or as arm64
    QString x86;
    bool hasGpuDriver = false;

    /// The public SSM parameter that holds its current AMI.
    QString parameterFor(bool isArm) const { return parameter.arg(isArm ? QStringLiteral("arm64") : x86); }
};

/// Null if there is none of that name.
const Distribution *distribution(const QString &name);
QStringList distributionNames();

} // namespace csis::model
