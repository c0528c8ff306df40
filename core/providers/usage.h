// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/providers/lockfile.h"
#include "core/providers/rootmodule.h"
#include "core/providers/schema.h"

namespace csis::providers {

/// The AWS types in the configuration and the states, if they all use one configuration of the provider and
/// the locked version meets every constraint. OpenTofu checks no constraint of a provider that it attaches
/// to. Errors: "reuse.syntax", "reuse.configurations", "reuse.provisioner", "reuse.version", "reuse.state".
Result<TypeNames> usedTypes(const RootModule &root, const LockedProvider &provider);

} // namespace csis::providers
