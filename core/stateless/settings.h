// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"
#include "core/stateless/policy.h"

namespace csis::stateless {

/// The optional settings file of a root module. OpenTofu ignores it.
inline constexpr QLatin1StringView settingsFile("estate.csis.hcl");
inline constexpr int maxAttempts = 30;

struct EstateSettings
{
    QString estate;             ///< empty: the one in the configuration's tags
    QString records;            ///< location of the record store; empty: none
    QStringList recipients;     ///< the age keys that records are encrypted to
    QString keyProject;         ///< a project whose `encryption.recipients` are added to them
    bool requiresLease = false; ///< it is an error to have no record store
    bool strict = false;
    int attempts = 0;  ///< of each AWS request; 0: the default
    QString retryMode; ///< of the provider; empty: its default
    Policy policy;
};

/// Reads a settings file. The error names the first mistake and its position.
Result<EstateSettings> readSettings(const hcl::Syntax &file);

} // namespace csis::stateless
