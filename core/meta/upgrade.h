// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/decodedfiles.h"

namespace csis::meta {

/// Gives the records of any earlier format the facts of the current one, from wherever that format had them.
/// A fact that was never stored stays unknown. No file changes until a run records something in it.
void upgrade(DecodedFiles &records, const MetaState &meta);

} // namespace csis::meta
