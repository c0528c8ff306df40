// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

namespace csis::stateless {

/// Ends the message with the ID of its rule page, as a diagnostic does. Errors that only sum up others, or
/// that quote OpenTofu, stay as they are.
inline Error withRuleId(Error error)
{
    using namespace Qt::StringLiterals;
    const QStringList summaries{u"stateless.identity"_s, u"stateless.lint"_s, u"stateless.stopped"_s,
                                u"stateless.tool"_s};
    if (error.id.startsWith("stateless."_L1) && !summaries.contains(error.id))
        error.message += u" [%1]"_s.arg(error.id);
    return error;
}

} // namespace csis::stateless
