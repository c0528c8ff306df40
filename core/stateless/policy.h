// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"
#include "core/stateless/address.h"

#include <QList>
#include <QMap>
#include <QStringList>

namespace csis::stateless {

/// What happens to an object, by whether the source declares it and whether it carries the estate's tags.
struct Policy {
    enum class Undeclared {
        Delete, ///< the plan destroys it, and the gate asks for a sanction
        Keep,   ///< it stays, and is named beside the plan
    };
    Undeclared undeclaredTagged = Undeclared::Delete;
    /// Declared instances whose object has no tags yet and that may be taken over, by address. Others stop the run.
    QStringList adopt;
    /// Renames of the source that no moved block tells: the old and the new address, each with all below it.
    QList<std::pair<QString, QString>> moves;
    /// Resources to adopt by ID, because the configuration does not identify them: the ID by address.
    QMap<QString, QString> adoptIds;
    /// Addresses of undeclared rules, routes and policies that someone else manages, and IDs whose tags are not read.
    QStringList foreign;
    // Declared and tagged: managed. Neither: never touched.

    bool adopts(const QString &address) const;
    bool isForeign(const QString &address) const;
    /// Where an address is now.
    Address moved(const Address &address) const;
};

/// Reads `delete` or `keep`. Errors: "stateless.policy".
Result<Policy::Undeclared> undeclaredPolicy(const QString &word);

} // namespace csis::stateless
