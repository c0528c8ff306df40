// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/live/resources.h"

#include <QJsonArray>
#include <QJsonObject>

// One way to read the attributes in a state and the responses of every AWS service.
namespace csis::deployed {

/// A response in JSON or XML, without its outermost element. Errors: "aws.answer".
Result<QJsonObject> documentOf(const QByteArray &body);

/// The values at a path such as "groupSet.item.groupId". Every array on the way is flattened.
QJsonArray valuesAt(const QJsonValue &document, QStringView path);
/// The first of them, or an empty text.
QString textAt(const QJsonValue &document, QStringView path);
/// From entries that have a key and a value.
live::AwsTags tagsAt(const QJsonValue &document, QStringView path);

} // namespace csis::deployed
