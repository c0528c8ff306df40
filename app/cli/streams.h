// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

#include <functional>

#include <unistd.h>

namespace csis::cli {

/// Where the CLI reads and writes. A test that runs it in its own process replaces these.
struct Streams
{
    std::function<void(const QByteArray &)> capture = {}; ///< takes the place of standard output and error
    int input = STDIN_FILENO;
    bool isTyped = ::isatty(STDIN_FILENO) != 0;
    bool isTerminal = ::isatty(STDOUT_FILENO) != 0 && ::isatty(STDERR_FILENO) != 0;

    static Streams &current()
    {
        static Streams streams;
        return streams;
    }
};

} // namespace csis::cli
