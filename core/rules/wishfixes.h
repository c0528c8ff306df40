// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/mending.h"

namespace csis::rules {

/// For `read_only: true` on a storage that names a bucket: offers to replace the storage by an entry of
/// `access.read`.
void offerReadAccess(Mending &mending);

} // namespace csis::rules
