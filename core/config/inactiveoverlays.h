// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"

namespace csis::config {

// An inactive overlay is a file in overlays/ that a load does not apply. The loader only parses it.

inline const QString overlayFolder = QStringLiteral("overlays");

bool isInOverlayFolder(const QString &file);
/// Whether a file is an overlay, active or not.
bool isOverlay(const Configuration &configuration, const QString &file);

/// Adds them to a project that readTree() has read with the `active` overlays. Runs do not read them.
void readInactiveOverlays(const Files &files, SourceTree &tree, const QStringList &active);
/// Those that the project has, sorted. Some may be unreadable.
QStringList inactiveOverlays(const SourceTree &tree, const QStringList &active);
/// The documents that a configuration was made from.
QHash<QString, yaml::Document> activeDocuments(QHash<QString, yaml::Document> documents,
                                               const Configuration &configuration);

} // namespace csis::config
