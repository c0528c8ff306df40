// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/lifecycle/emission.h"

namespace csis::lifecycle {

/// Puts the markers of encrypted numbers, truth values and choices where their literals are written: on the lines that their
/// keys made.
void sealValues(QList<EmittedFile> &files, const QList<config::EncryptedValue> &values);

} // namespace csis::lifecycle
