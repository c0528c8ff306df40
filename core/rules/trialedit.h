// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"

namespace csis::rules {

/// Validates a project as it would be after some edits. It has no environment, so compare it only with
/// another such result.
Verdict validateEdited(config::SourceTree tree, const QList<FileEdit> &edits = {});

/// The edits that give a setting its applied value again. Meta-state has values, not text, so each way to
/// write it is tried until one ends the change and causes no other. Error "edit.unsupported" if none does.
Result<QList<FileEdit>> revertEdits(const config::SourceTree &tree, const model::ItemRef &item,
                                    const SettingChange &change);

} // namespace csis::rules
