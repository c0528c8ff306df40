// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/people.h"

namespace csis::review {

/// Whether a key of a user is unknown, and looks like an attempt to end their access, as `enabled: false`
/// does.
bool triesToEndAccess(const model::User &user, const yaml::Entry &entry);

} // namespace csis::review
