// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/findings.h"

// Values that load, but cannot do what they were written for.
namespace csis::rules {

/// An `id` that is empty, or that AWS would reject in a name. It is an error only if no apply can succeed.
void checkProjectId(const Subject &subject, Findings &findings);
/// The other keys of csis.yaml. These are warnings, because deployed projects must stay valid.
void checkUnusableValues(const Subject &subject, Findings &findings);
/// Tags such as `Grant #4711`, whose end is a comment. Only the file's text shows that.
QList<Diagnostic> tagsCutByComments(const yaml::Node &singleFile, const QByteArray &text);

} // namespace csis::rules
