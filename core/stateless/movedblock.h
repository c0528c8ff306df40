// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::stateless {

/// A `moved` block. Its addresses are relative to each instance of its module.
struct MovedBlock
{
    QString module; ///< without keys and with a final dot, such as "module.a.module.b."; empty in the root
    QString from;
    QString to;
};

} // namespace csis::stateless
