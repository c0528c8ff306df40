// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/gatereview.h"

namespace csis::runreview {

/// Finds the item and the YAML key that an error of OpenTofu is about.
class FailureCause
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::FailureCause)

public:
    /// An error of an apply that names its resource.
    struct ResourceError
    {
        QString address;
        QString message; ///< as the provider gives it

        /// AWS's own words, and the ways on if they are known.

        Advice advice(const QString &item) const;
    };

    static QList<ResourceError> errorsIn(const QString &output);
    /// What OpenTofu's errors say, without their addresses and source lines.
    static QStringList summariesIn(const QString &output);
    /// The block of a failed step, once for each instance or storage whose resource `errorOutput` names.
    static QList<RunBlock> explain(const RunBlock &failure, const QString &errorOutput,
                                   const GateReview &names);
};

} // namespace csis::runreview
