// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/meta/resources.h"

namespace csis::lifecycle {

// The settings and tags that the drift check compares. `configuration` has its values decrypted.

/// False for a value that is encrypted in the project, and therefore must not be recorded.
bool isPublicValue(const config::Configuration &configuration, const QString &value);

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const model::Storage &storage);

/// `instance` must be a view of `scope`. `rootVolumeSize` is what the state has.
void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, aws::InstanceView instance,
                    int rootVolumeSize);

} // namespace csis::lifecycle
