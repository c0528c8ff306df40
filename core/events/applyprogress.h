// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

namespace csis::events {

/// Follows the lines that `tofu apply` prints about each resource. Its `-json` form would replace the output
/// that logs and piped runs show. Only displays use the result; what was applied is read from the state.
class ApplyProgress
{
public:
    explicit ApplyProgress(QString root) : m_root(std::move(root)) {}

    /// `text` is standard output, split anywhere.
    QList<ResourceProgress> feed(const QString &text);
    /// Call after a failed apply. Returns the operations that began and never completed.
    QList<ResourceProgress> unfinished() const;

private:
    QString m_root;
    QString m_rest;
    QMap<QString, ResourceProgress::Action> m_running; ///< by address
};

} // namespace csis::events
