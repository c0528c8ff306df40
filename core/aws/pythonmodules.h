// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

// A project that switches from the Python program keeps that program's EFS module, because ours would
// replace the access points and mount targets under their clients.
namespace csis::aws {

/// The address that a resource of that module has in ours, if only its name differs.
inline QString ownPartName(QString part)
{
    return part.replace(QLatin1StringView("aws_efs_access_point.group["),
                        QLatin1StringView("aws_efs_access_point.this["));
}

/// `text` is that of a module's files.
inline bool isPythonEfsModule(const QByteArray &text)
{
    return text.contains(R"(resource "aws_efs_access_point" "group")");
}

} // namespace csis::aws
