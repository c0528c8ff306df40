// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/describe.h"

#include <array>

namespace csis::model {

/// What each person can use of an instance. 0 means no limit.
struct Limits
{
    int memory = 0; ///< in MiB
    int processes = 0;
    int home = 0; ///< in MiB

    bool isEmpty() const { return *this == Limits(); }
    friend bool operator==(const Limits &, const Limits &) = default;
};

/// One key under `limits`.
struct LimitKey
{
    QLatin1StringView name;
    int Limits::*member;

    /// As one would write it: "none", "500", "512 MiB" or "4 GiB".
    QString valueIn(const Limits &limits) const;
};

inline constexpr std::array limitKeys{LimitKey{QLatin1StringView("memory"), &Limits::memory},
                                      LimitKey{QLatin1StringView("processes"), &Limits::processes},
                                      LimitKey{QLatin1StringView("home"), &Limits::home}};

const schema::Kind &limitsKind();

} // namespace csis::model
