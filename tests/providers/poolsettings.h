// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QProcessEnvironment>

#include <unistd.h>

namespace csis::test {

/// The descriptor on which the pool inherits its listening socket.
inline constexpr int poolListener = STDERR_FILENO + 1;

/// All that a pooled provider inherits. Only commands that agree in it share a pool.
struct PoolSettings
{
    QString provider;
    QProcessEnvironment environment;
    const char *folder = "/";
};

PoolSettings poolSettings(const char *provider);

/// The pool's socket is abstract, so it has no file permissions, and both ends check each other instead.
bool isPeerThisUser(int socket);

} // namespace csis::test
