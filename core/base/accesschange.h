// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace csis {

/// One change of what a user can do on an instance.
struct AccessChange
{
    enum class Kind {
        LosesLogin,
        LosesSudo,
        LosesKey,
        IsRenamed,
        GainsLogin,
        GainsSudo,
        GainsKey,
        HasDocker,
        LosesDocker,
        HasNoKey, ///< gets an account, but cannot log in
        GetsLastDay,
        LosesLastDay
    };

    QString user;
    Kind kind = Kind::LosesLogin;
    QString formerName = {};
    bool wasRevoked = false; ///< an earlier apply took away what the user gains
    QString lastDay = {};    ///< the one that the user gets or loses, as in 2027-06-30

    friend auto operator<=>(const AccessChange &, const AccessChange &) = default;
};

} // namespace csis
