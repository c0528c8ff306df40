// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QHash>
#include <QString>

namespace csis::live {

/// The error in a response. Both fields are empty if it has none.
struct AwsFault
{
    QString code;
    QString message;
};

/// Reads any of AWS's XML and JSON error formats. The names in `headers` are in lower case.
AwsFault readFault(const QByteArray &body, const QHash<QByteArray, QByteArray> &headers = {});

/// True if the credentials are expired or invalid, as opposed to lacking a permission.
bool isStaleSession(const AwsFault &fault);

} // namespace csis::live
