// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis::statestore {

/// How a client reaches a state server.
struct ServerLogin
{
    QString address; ///< the server's URL, or the address of any state on it
    QString user;
    QString password;
    QString caFile;
    QString certificateFile;
    QString keyFile;
};

} // namespace csis::statestore
