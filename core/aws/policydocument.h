// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace csis::aws {

/// IAM's limit for a managed policy, in characters other than white space.
inline constexpr qsizetype largestPolicy = 6144;

/// `actions` are separated by spaces.
QJsonObject policyStatement(const char *id, const char *actions, const QStringList &resources,
                            const QJsonObject &condition = {});

QJsonObject policyDocument(const QJsonArray &statements);
/// As many policies as the statements need to stay within `largestPolicy`, in their order.
QList<QJsonObject> policiesOf(const QJsonArray &statements);

} // namespace csis::aws
