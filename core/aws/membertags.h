// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountlist.h"

// An instance lists the uids of its accounts in tags such as csis_users_1 = ":6001:20009:". Policies that
// users have attached in IAM depend on the keys and on this format, so neither can change.
namespace csis::aws {

inline constexpr QLatin1StringView memberTagPrefix{"csis_users_"};
/// A tag's value is too short for a large team, so the uids are spread over this many tags.
inline constexpr int memberTagCount = 8;

QString memberTagKey(int uid);
/// The IAM pattern that matches that tag's value exactly if it lists the uid.
QString memberTagPattern(int uid);

/// The tags that are not empty. The local administrator has no uid, and is in none.
model::Tags memberTagsOf(const AccountList &accounts);

} // namespace csis::aws
