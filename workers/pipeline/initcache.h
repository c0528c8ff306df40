// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/tree.h"

namespace csis::runs {

/// The directory for what speculative plans keep. Only this user can enter it.
QString speculativeCacheFolder();

/// Spares a project's copy from running `init`. It takes the results from the project, or from an earlier
/// copy if those are newer. The stamp decides whether they still count, so an incomplete one costs only time.
class InitCache
{
public:
    InitCache(const LoadedTree &original, QString copy);

    /// Call after the generated files, with their lock files, were copied.
    void restore();
    /// Keeps the new results in the user's cache, without anything that may hold a secret.
    void save() const;

private:
    bool hasNoSecret(const QString &file) const;
    bool isBackendPublic(const QString &folder) const;

    config::ConfigurationPtr m_configuration;
    QString m_copy;
    QString m_generated; ///< relative to the project
    QString m_private;   ///< the same
    QString m_cache;
    QMap<QString, QByteArray> m_restoredStamps; ///< by root module
};

} // namespace csis::runs
