// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/terraform/backend.h"

namespace csis::terraform {

/// In the working copy of a stateless root module: the state that is built for one run, and the outputs that
/// instances read.
inline constexpr QLatin1StringView statelessStateFile("csis-stateless.tfstate");
inline constexpr QLatin1StringView statelessOutputsFile("csis-stateless-outputs.json");

const BackendKind &statelessBackendKind();

/// The estate that a state location names. Empty for the location of any other backend.
QString estateAt(const QString &location);

/// The directory of a storage builder's root module, from that of any other root module.
QString storageRootFolder(const QString &builder);

} // namespace csis::terraform
