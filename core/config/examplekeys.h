// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/config/configuration.h"

// The templates and the manual have keys whose private halves the user does not control.
namespace csis::config {

bool hasExampleKey(const QStringList &sshKeys);

/// Fails if an instance or an image would get one of those SSH keys. The error names who has them.
Result<void> rejectExampleKeys(const Configuration &configuration);

/// Fails if one of these is the age key of the templates, whose identity is published.
Result<void> rejectExampleRecipient(const QStringList &recipients);

} // namespace csis::config
