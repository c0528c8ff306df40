// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/attributes.h"

#include <QStringList>

namespace csis::gate {

/// The lines that differ in a changed value of several lines, such as a JSON policy, with a few around them.
/// Each begins with '-', '+' or a space, and " …" replaces those left out. Empty for any other attribute.
QStringList changedLines(const Attribute &attribute);

} // namespace csis::gate
