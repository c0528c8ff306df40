// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/ssm.h"
#include "workers/cloud/awsclient.h"

#include <QDateTime>

namespace csis::cloud {

/// The instance with the `recorded` ID. Only when no ID is recorded is it looked up by its Name tag, which anyone in the
/// account can use. Errors: "machine.absent", "machine.several".
Result<live::Machine> machineAmong(const QList<live::Machine> &all, const QString &name, const QString &recorded);
/// The same, asked for. Errors besides: those of AwsClient.
Result<live::Machine> machineNamed(const AwsClient &client, const QString &name, const QString &recorded);

} // namespace csis::cloud
