// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/records.h"
#include "workers/stateless/estaterequest.h"

namespace csis::stateless {

/// Fails if the root module or TF_ENCRYPTION encrypts the state, and the records that take its place would be
/// in plaintext. Errors: "stateless.records".
Result<void> checkRecordEncryption(const EstateRequest &request, const QList<hcl::Syntax> &rootFiles,
                                   const StoredRecords &stored);

} // namespace csis::stateless
