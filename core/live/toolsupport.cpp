// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/toolsupport.h"

#include <QCoreApplication>
#include <QMap>
#include <QVersionNumber>

using namespace Qt::StringLiterals;

namespace csis::live {

QString endOfSupport(const QString &product, const QString &version, QDate today)
{
    // The changelog of each series states its last day. The series before these ended earlier.
    static const QMap<int, QDate> lastDays{{11, {2026, 8, 1}}, {12, {2027, 2, 1}}, {13, {2027, 8, 1}}};
    const QVersionNumber number = QVersionNumber::fromString(version);
    const auto series = lastDays.lowerBound(number.minorVersion());
    if (product != "tofu"_L1 || number.majorVersion() != 1 || series == lastDays.end() || today <= *series)
        return {};
    return QCoreApplication::translate(
               "csis::live::ToolSupport",
               "OpenTofu 1.%1 is past its support. It keeps working, but gets no security "
               "fixes. To use a newer one, put it on PATH.")
        .arg(number.minorVersion());
}

} // namespace csis::live
