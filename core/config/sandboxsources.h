// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#pragma once

#include "core/config/sourcetree.h"

namespace csis::config {

/// The name under which a sandbox run sees the project's own storage-state.yaml. No such file is on disk.
inline constexpr QLatin1StringView cloudStorageState{"cloud-storage-state.yaml"};

/// Whether the sandbox and the cloud each have their own copy of the file.
inline bool belongsToTarget(const QString &file)
{
    return file.section(u'/', 0, 0) == u"meta-state" || file == stateReportFile;
}

template<class Value>
void replaceTargetFiles(QMap<QString, Value> &files, const QMap<QString, Value> &replacements)
{
    files.removeIf(
        [](const typename QMap<QString, Value>::iterator &file) { return belongsToTarget(file.key()); });
    for (const auto &[file, value] : replacements.asKeyValueRange()) {
        if (belongsToTarget(file))
            files.insert(file, value);
    }
}

/// Replaces the project's meta-state and state report with those of the sandbox.
inline void useSandboxRecords(SourceTree &tree, const SourceTree &sandbox)
{
    const QByteArray storages = tree.files.value(QStringLiteral("meta-state/storage-state.yaml"));
    replaceTargetFiles(tree.files, sandbox.files);
    replaceTargetFiles(tree.unreadable, sandbox.unreadable);
    if (!storages.isEmpty())
        tree.files.insert(QStringLiteral("meta-state/") + cloudStorageState, storages);
}

} // namespace csis::config
