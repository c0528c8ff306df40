// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

#include <optional>

namespace csis::desk {

/// The output of `stateless check --json`.
struct StatelessCheck
{
    QList<Diagnostic> problems;
    QList<Diagnostic> undecided;
    QString estate;  ///< from the options, or else from the folder
    QString records; ///< from the options, or else from the folder
    bool needsRecords = false;
};

/// Nothing if the command printed no result.
std::optional<StatelessCheck> parseStatelessCheck(const QByteArray &output);

} // namespace csis::desk
