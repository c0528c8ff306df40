// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// A snapshot or an AMI from which the next apply would create a volume or an instance.
struct LaunchSource
{
    model::ItemRef item;
    QString runtime;
    QString id;                ///< or an SSM parameter that the run looks up
    bool isRecorded = false;   ///< an AMI that meta-state has chosen, and not the YAML
    QString architecture = {}; ///< that the AMI must have, unless the YAML shows that it does
};

/// It leaves out replacements of instances, whose plan has a check of its own, unless their volumes move
/// first.
QList<LaunchSource> launchSources(const config::Configuration &configuration, const meta::MetaState &meta);

} // namespace csis::lifecycle
