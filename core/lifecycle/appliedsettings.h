// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"
#include "core/lifecycle/recording.h"
#include "core/meta/resources.h"

// Records the settings and tags that an apply left in effect. Each configuration has its values decrypted.
namespace csis::lifecycle {

/// False for a value that is encrypted in the project, and therefore must not be recorded or shown.
bool isPublicValue(const config::Configuration &configuration, const QString &value);
/// The same, but true for "true", "false" and "none": hiding those would give away that some secret has that
/// value.
bool isPublicSetting(const config::Configuration &configuration, const QString &value);
/// The encrypted number, boolean or choice among the keys that decide a setting, or null.
const config::EncryptedValue *encryptedSource(const config::Configuration &configuration,
                                              const terraform::SourceList &sources);

void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const model::Storage &storage,
                    const AppliedRun &run);
/// `instance` must be a view of `scope`.
void recordSettings(meta::ResourceRecord &record, const aws::Scope &scope, const aws::InstanceView &instance,
                    const AppliedRun &run);

} // namespace csis::lifecycle
