// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/buildtemplate.h"
#include "workers/process/command.h"

namespace csis::runs {

/// Packer as it is started for one series.
struct PackerTool
{
    process::Command command; ///< with only the executable's prepended arguments
    packer::BuildSite site;
    QStringList buildOptions = {}; ///< the executable's appended arguments
};

/// Finds Packer and the other programs that the series needs, and points Packer at the target. `environment`
/// is the target's. Errors: "bake.tool", which says how to install what is missing, and "bake.endpoint".
Result<PackerTool> findPacker(const config::Configuration &configuration, const packer::Series &series,
                              const QProcessEnvironment &environment, packer::BuildSite site);

} // namespace csis::runs
