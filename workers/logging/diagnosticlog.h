// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QLoggingCategory>

// A line is built from fixed words, numbers and the functions below. Never log a URL, a header, a body, an
// argument, an environment or the message of an Error: each can contain a secret.
namespace csis::logging {

Q_DECLARE_LOGGING_CATEGORY(net)
Q_DECLARE_LOGGING_CATEGORY(cloud)
Q_DECLARE_LOGGING_CATEGORY(process)

/// If CSIS_LOG names a file, turns the categories on and appends their lines to it. Call it before any thread
/// or child process starts.
void startFromEnvironment();

/// A name from the project, such as a host, a region or a profile. Any of these can be a decrypted value, so
/// it is `***` if this process could decrypt one.
QByteArray name(const QString &text);

/// The name of an operation, an error code or an error ID. Any other text, such as a path, becomes `-`.
QByteArray identifier(const QString &text);

} // namespace csis::logging
