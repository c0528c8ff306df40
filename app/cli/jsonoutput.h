// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QMutex>

namespace csis::cli {

/// Keeps the promise of --json: standard output gets exactly one document. Any other text goes to standard
/// error, and a command that prints no document gets one with its exit code and its messages.
class JsonOutput
{
public:
    static JsonOutput &instance();

    void enable() { m_isEnabled = true; }
    /// For a command whose standard output has another format, such as events.
    void disable() { m_isEnabled = false; }

    /// Returns true if the text may go to standard output.
    bool admits(const QByteArray &text);
    void remember(const QByteArray &message);
    /// Prints the document if it is still missing. Returns `exitCode`.
    int finish(int exitCode);

private:
    QMutex m_mutex; ///< workers report from their own threads
    QByteArray m_messages;
    bool m_isEnabled = false;
    bool m_hasDocument = false;
};

} // namespace csis::cli
