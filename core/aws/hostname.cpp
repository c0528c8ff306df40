// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/hostname.h"

namespace csis::aws {

QString canonicalHostname(const QString &name, int generation)
{
    return name + u'-' + QString::number(generation).rightJustified(3, u'0');
}

} // namespace csis::aws
