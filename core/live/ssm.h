// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QByteArray>
#include <QString>

namespace csis::live {

/// What Systems Manager says of a command on one machine.
struct Invocation {
    QString status; ///< "Pending", "InProgress", "Success", "Failed", "TimedOut", …
    int exit = -1;  ///< of the script; -1 until it ended
    QString out;    ///< at most the first 24,000 characters
    QString err;

    bool isOver() const;
    bool isGood() const { return status == QLatin1StringView("Success") && exit == 0; }
    friend bool operator==(const Invocation &, const Invocation &) = default;
};

/// The body of SendCommand: a shell script for one machine. `seconds`: how long it may run.
QByteArray sendCommandBody(const QString &machine, const QString &script, int seconds, const QString &comment);
/// The command's id. Errors: "aws.answer".
Result<QString> readCommandId(const QByteArray &json);
/// SSM drops a command that has not ended within its own time plus this, so callers wait just as long.
constexpr int deliverySeconds = 60;
/// The body of CancelCommand.
QByteArray cancelCommandBody(const QString &command);
/// The body of GetCommandInvocation.
QByteArray invocationBody(const QString &command, const QString &machine);
/// Errors: "aws.answer".
Result<Invocation> readInvocation(const QByteArray &json);

} // namespace csis::live
