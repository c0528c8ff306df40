// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::aws {

/// "x86_64" or "arm64" for the AMI that an instance of `image` boots; empty if nothing tells. In order, it
/// reads the record of `pinnedBuild` or of the newest build, the name of the stock image, and `architecture`.
QString imageArchitecture(const config::Configuration &configuration, const meta::MetaState &meta,
                          const model::Image &image, const QString &runtime, const QString &pinnedBuild);

} // namespace csis::aws
