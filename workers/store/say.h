// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::stateless {

/// The translation of one of this room's texts.
inline QString say(const char *text)
{
    return QCoreApplication::translate("csis::stateless", text);
}

} // namespace csis::stateless
