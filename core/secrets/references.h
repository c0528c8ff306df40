// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>

namespace csis::secrets {

/// The generated file that passes encrypted values to `decrypt --json`. A working copy leaves it encrypted.
inline constexpr QLatin1StringView referencesFile("csis-sensitive.tf");

/// Replaces each marker in a template, or in the quoted strings of a .tf file, with `${MAP["KEY"]}`. Returns
/// the markers by key. Lines keep their numbers.
QMap<QString, QString> replaceWithReferences(QByteArray &text, const QByteArray &map);

} // namespace csis::secrets
