// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/look/problemstyle.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::look {

Role severityRole(Severity severity)
{
    if (severity == Severity::Error)
        return Role::Error;
    return severity == Severity::Warning ? Role::Warning : Role::Info;
}

QString problemHtml(const Diagnostic &problem)
{
    QString name = QCoreApplication::translate("csis::look", "Note");
    if (problem.severity == Severity::Error)
        name = QCoreApplication::translate("csis::look", "Error");
    else if (problem.severity == Severity::Warning)
        name = QCoreApplication::translate("csis::look", "Warning");
    return u"<span style=\"color:%1\"><b>%2</b> %3</span>"_s.arg(
        Look::instance().colour(severityRole(problem.severity)).name(), name,
        problem.message.toHtmlEscaped());
}

} // namespace csis::look
