// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

namespace csis::runs {

/// What `apply-check` was asked.
struct ApplyCheckRequest {
    QString lifecycle;
    QString configRoot; ///< empty: the nearest folder from the working folder up that holds cfg/_config.yml
    QString root;
    QStringList rootAliases;
    QStringList overlays;
    QString applyRuntime;
    bool isApplied = false; ///< the plan is applied already, so the state has changed
};

struct ApplyCheckAnswer {
    bool allowed = false;
    QString text;
};

/// Reads the configuration as a load does and says whether the root may apply now. Where a file tfplan lies in the working
/// folder, tfplan.gate.json beside it must say that this very plan passed.
ApplyCheckAnswer applyCheck(const ApplyCheckRequest &request);

/// Why the saved plan in the current directory may not be applied. Nothing if it passed the gate, or if there is none.
std::optional<QString> planNotJudged();

} // namespace csis::runs
