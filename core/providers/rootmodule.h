// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"

#include <QByteArrayList>
#include <QHash>

namespace csis::providers {

/// The configuration and the state that one OpenTofu command reads.
struct RootModule
{
    /// The files of each module by the path of its call: "" for the root module, then "a", "a.b" and so on.
    QHash<QString, QList<hcl::Syntax>> modules;
    QByteArrayList states; ///< as JSON
};

/// What a saved plan contains. Nothing if the bytes are not a saved plan, or are an encrypted one.
std::optional<RootModule> readSavedPlan(QByteArrayView bytes);

} // namespace csis::providers
