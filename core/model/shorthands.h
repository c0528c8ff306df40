// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/shorthand.h"

// The shorthands of the project's fields.
namespace csis::model {

/// Of a size with its unit, such as 512MB or 1.5 GiB; 0 for any other text, and above 64 TiB.
int mebibytesOf(const QString &text);

/// A size with a unit, for a number of GiB: `20GB`, `1.5 TB`.
const schema::Shorthand *sizeShorthand();
/// A storage's name, for an attachment with default values.
const schema::Shorthand *attachmentShorthand();
/// `true`, `false`, `daily`, `hourly` or `weekly`, for a `backup` mapping.
const schema::Shorthand *backupShorthand();
/// `7pm`, for "19:00".
const schema::Shorthand *timeShorthand();
/// `Monday`, `mon-fri` or `weekdays`, for entries of `days`.
const schema::Shorthand *daysShorthand();
/// One public key, for a list of one.
const schema::Shorthand *publicKeyShorthand();

} // namespace csis::model
