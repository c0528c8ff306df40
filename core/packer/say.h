// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace csis::packer {

inline QString tr(const char *text)
{
    return QCoreApplication::translate("csis::packer", text);
}

} // namespace csis::packer
