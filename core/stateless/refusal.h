// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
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

/// True for an error that a run without a record store reports, and one with a store does not.
inline bool needsRecords(const Diagnostic &diagnostic)
{
    using namespace Qt::StringLiterals;
    static const QStringList ids{u"stateless.logical-resource"_s,    u"stateless.needs-records"_s,
                                 u"stateless.provisioner"_s,         u"stateless.unadmitted-type"_s,
                                 u"stateless.unrecorded-argument"_s, u"stateless.unrecorded-removal"_s};
    return diagnostic.severity == Severity::Error && ids.contains(diagnostic.id);
}

} // namespace csis::stateless
