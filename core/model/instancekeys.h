// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/instances.h"
#include "core/schema/describe.h"

namespace csis::model {

inline constexpr QLatin1StringView homeMountPoint{"/home"};

/// The keys for the people who work on an instance, from `home` to `idle_stop`.
void describeDailyUse(schema::Describe<Instance> &d);

/// Applies `mount_root` and `home` to the attachments of an instance that has just been read.
void addImpliedMounts(Instance &instance);
/// What locates the attachment that `home` stands for.
yaml::Node homeAttachment(const Instance &instance);

/// Whether instances of this type need an arm64 image.
bool isArmType(const QString &machineType);

/// As one would write it: "none", "45m" or "2h".
QString idleStopValue(int minutes);
/// Of a time such as 45m or 2h; 0 for any other text.
int minutesOf(const QString &text);

} // namespace csis::model
