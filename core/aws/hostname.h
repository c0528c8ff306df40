// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::aws {

/// `<name>-NNN` of a machine's generation, the number at least three digits long.
QString canonicalHostname(const QString &name, int generation);

} // namespace csis::aws
