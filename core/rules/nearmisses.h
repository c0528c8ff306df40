// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/findings.h"

// Keys that nothing reads, but whose author believes that access has ended or that data is safe.
namespace csis::rules {

/// Whether a key of a user is unknown, and looks like an attempt to end their access, as `enabled: false`
/// does.
bool triesToEndAccess(const model::User &user, const yaml::Entry &entry);

/// Whether an unknown key under a `config` looks like one that withholds access or protects data.
bool looksLikeSafeguard(const QString &key);

void checkNearMisses(const Subject &subject, Findings &findings);

} // namespace csis::rules
