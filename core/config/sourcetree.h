// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/world.h"
#include "core/config/modulefeatures.h"

#include <QMap>

namespace csis::config {

/// Where a state query leaves its report.
inline const QString stateReportFile = QStringLiteral("generated/state-report.json");

/// The bytes of everything a load reads: cfg/, groups/, storages/, images/, instances/, meta-state/, the state report,
/// the overlay files that were named, and the scripts of `userdata_file`. Keys are paths relative to the root with '/', so the order of the map is the load order.
/// The desktop lays its unsaved buffers over this; a run takes it as read.
struct SourceTree {
    QString root; ///< absolute path, for messages and relative module paths
    QMap<QString, QByteArray> files;
    QMap<QString, Error> unreadable; ///< files that exist but could not be read
    QMap<QString, std::optional<QByteArray>> modificationFiles = {}; ///< see readModificationFiles; not part of the digest
    ModuleFeatures modules;
    /// Only where the root has no settings: a file in it that is named almost like the single file, and a project above it.
    QString misnamedFile = {};
    QString enclosingProject = {};
    /// The paths that `userdata_file` names. Each is in `files`, or has its error here.
    QMap<QString, std::optional<Error>> scripts = {};

    /// Digest of all paths and bytes of the configuration, meta-state and report left out.
    QString digest() const;
};

/// The digest of a project, from the path and digest of each file, by folder.
QString digestOf(const QMap<QString, QList<std::pair<QString, QByteArray>>> &folders);
/// The folders that a configuration is read from.
const QStringList &partFolders();

/// True for the names of YAML files.
bool isYaml(const QString &path);

/// Reads a tree. Errors: "tree.missing", "tree.not-folder". A missing items' folder is an empty one.
Result<SourceTree> readTree(const Files &files, const QString &root, const QStringList &overlays = {});

} // namespace csis::config
