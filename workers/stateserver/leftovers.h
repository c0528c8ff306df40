// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/stateserver/descriptor.h"

#include <QString>

#include <functional>

namespace csis::stateserver {

/// Locks a file or directory of this user until the result is destroyed or the process ends. Fails if a
/// running command holds it, so success on an old one means that it was abandoned.
Descriptor claimFile(const QString &path);

/// A note in the data directory about something unfinished outside it, such as a multipart upload. If the
/// command dies, the note stays and the next command cleans up. A note that cannot be written is skipped, so
/// that a full disk does not prevent a backup.
class CleanupNote
{
public:
    CleanupNote(const QString &data, const QString &kind, const QString &subject);
    ~CleanupNote();
    Q_DISABLE_COPY_MOVE(CleanupNote)

    /// Leaves the note for the next command.
    void keep() { m_path.clear(); }

    /// Calls `cleanUp` with the subject of each abandoned note, and removes the note if it returns true.
    static void sweep(const QString &data, const QString &kind,
                      const std::function<bool(const QString &)> &cleanUp);

private:
    QByteArray m_path;
    Descriptor m_file;
};

} // namespace csis::stateserver
