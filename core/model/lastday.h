// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QCoreApplication>
#include <QDateTime>

namespace csis::model {

/// The value of a user's `until`: the last day on which the person can log in. The day ends in UTC.
class LastDay
{
    Q_DECLARE_TR_FUNCTIONS(csis::model::LastDay)

public:
    /// An empty text and `never` give an invalid date. Error: "user.until".
    static Result<QDate> parse(const QString &text);
    /// The first moment without a login.
    static QDateTime end(QDate day);
    static bool isOver(QDate day, const QDateTime &now) { return day.isValid() && now >= end(day); }
};

} // namespace csis::model
