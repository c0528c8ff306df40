// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QJsonObject>
#include <QList>

#include <optional>

namespace csis::stateless {

/// False for null and for an empty string or collection.
bool hasValue(const QJsonValue &value);

/// The values at a dotted path. Lists along the path are flattened, and empty values are left out.
QList<QJsonValue> valuesAt(const QJsonValue &root, const QString &path);

/// Fills in a catalog template (see docs/dev/stateless.md). Returns nothing if a required placeholder has no
/// value.
std::optional<QString> expand(const QString &pattern, const QJsonObject &context, bool forUrl = false);

/// Expands every string in `patterns`, and drops members and elements that end up empty.
QJsonObject expandAll(const QJsonObject &patterns, const QJsonObject &context);

/// True if each template (key) fully matches its regular expression (value). A missing value counts as an
/// empty string.
bool satisfies(const QJsonObject &conditions, const QJsonObject &context);

/// `base` with the members of `more` added or replaced.
QJsonObject merged(QJsonObject base, const QJsonObject &more);

} // namespace csis::stateless
