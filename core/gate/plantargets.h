// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArrayView>

namespace csis::gate {

/// Whether a saved plan was limited with -target or -exclude. Terraform marks such a plan as incomplete in
/// its JSON, and OpenTofu does not. False for a plan file that cannot be read, such as an encrypted one.
bool isTargeted(QByteArrayView planFile);

/// Whether a saved plan was written with OpenTofu's plan encryption.
bool isEncryptedPlan(QByteArrayView planFile);

} // namespace csis::gate
