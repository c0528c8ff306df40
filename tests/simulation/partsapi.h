// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/cloud/standin.h"

#include <QJsonObject>

#include <optional>

// What the simulated API says about the resources that belong to an instance or a storage.
namespace csis::test {

/// The response of Scheduler, Data Lifecycle Manager, EFS or S3 to a GET; nothing if it is not simulated.
std::optional<Reply> simulatedPartReply(const QString &pathAndQuery);
/// The elements of DescribeSecurityGroups with the rules of a group.
QString simulatedRules(const QJsonObject &group);
/// The tags of a resource as `Key` and `Value`.
QJsonArray simulatedTagList(const QJsonObject &resource);

} // namespace csis::test
