// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/settings.h"

namespace csis::stateserver {

/// Who is running this command, such as "local:ada". Under sudo, it is the user who ran sudo.
QString localUser();

struct CommandRecord
{
    QString command;
    QString path; ///< of the state, if the command is about one
    int exitCode = 0;
    QString note;
};

/// Appends a line to the access log. If that is not a file that can be written, the line goes to audit.log in
/// the data directory. Error: "audit.unwritable".
Result<void> recordCommand(const statestore::ServerSettings &settings, const CommandRecord &record);

/// Follows audit.log, so that a server that logs to standard output can include the commands.
class CommandLogReader
{
public:
    /// Starts at the current end of the file.
    explicit CommandLogReader(const statestore::ServerSettings &settings);

    /// The complete lines that were added since the last call.
    QByteArray takeNewLines();

private:
    QString m_file;
    qint64 m_position;
};

} // namespace csis::stateserver
