// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::model {

/// The `schedule` key of an instance.
struct Schedule
{
    QString start; ///< "08:00"; empty if the instance is only stopped
    QString stop;
    QStringList days; ///< empty: every day
    QString timeZone;

    friend bool operator==(const Schedule &, const Schedule &) = default;
};

/// The values of `days`, from Monday.
const QStringList &weekdays();

const schema::Kind &scheduleKind();

} // namespace csis::model
