// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::providers {

/// Translates one of this module's messages.
inline QString tr(const char *text)
{
    return QCoreApplication::translate("csis::providers", text);
}

} // namespace csis::providers
