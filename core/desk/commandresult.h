// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"

namespace csis::desk {

/// How a command with --json ended, for a view that shows no output.
struct CommandResult
{
    QString text;   ///< all that it said
    Advice problem; ///< after a failure, its sentence is never empty
    QString option; ///< the argument whose value is at fault
    QStringList choices;
    QString outcome = {}; ///< of a check

    /// A command that crashed has printed no document, so its last words count.
    static CommandResult read(const QByteArray &document, const QString &errorOutput);
};

} // namespace csis::desk
