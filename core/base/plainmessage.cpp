// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/base/plainmessage.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis {

QString plainList(const QStringList &names)
{
    return names.isEmpty() ? QCoreApplication::translate("csis", "none")
                           : u"'%1'"_s.arg(names.join(u"', '"_s));
}

QString withoutRunErrorPrefix(const QString &stored)
{
    return stored.startsWith(runErrorPrefix) ? stored.sliced(runErrorPrefix.size()) : stored;
}

} // namespace csis
