// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/resources.h"

#include <QCoreApplication>
#include <QJsonObject>

namespace csis::operations {

/// Why an instance is stopped.
struct StopReason
{
    QString kind; ///< "idle", "shutdown", "request", "failed-change" or "aws"; empty if it runs or EC2 gives
                  ///< no reason
    QString time = {}; ///< of an idle stop
    int idleMinutes = 0;

    /// From EC2's code alone, which does not tell an idle stop from any other shutdown.
    static StopReason of(const live::Machine &machine);
    /// The same, with what idle stop wrote to the console since the instance last started.
    static StopReason of(const live::Machine &machine, const QString &console);

    /// A sentence; empty without a reason.
    QString text() const;
    QJsonObject toJson() const;
    static StopReason fromJson(const QJsonObject &json);

    bool operator==(const StopReason &) const = default;

    Q_DECLARE_TR_FUNCTIONS(csis::operations::StopReason)
};

} // namespace csis::operations
