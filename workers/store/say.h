// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::stateless {

/// Translates a message of the store or of stateless mode.
inline QString say(const char *text)
{
    return QCoreApplication::translate("csis::stateless", text);
}

} // namespace csis::stateless
