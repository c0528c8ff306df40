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

/// The image that a build belongs to, if that is known and is not `image`.
QString otherImageOf(const meta::MetaState &meta, const QString &build, const QString &image,
                     const QString &runtime);

/// The pin that a new instance would boot. A pin holds only for its own image and architecture, so this may
/// be empty although meta-state has one.
QString heldPin(const config::Configuration &configuration, const meta::MetaState &meta,
                const model::Instance &instance, const QString &runtime);

} // namespace csis::aws
