// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/lineofwork.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/meta/revocation.h"

namespace csis::lifecycle {

/// What a checkout knows about how its entries came and went.
struct RemovalEvidence
{
    LineOfWork &work;
    Sightings sightings;
    QMap<QString, SharedRecords> backends; ///< by root module
};

/// For each of `items` that this line of work declared and then removed, a sentence that says how that is
/// known. The entry must have belonged to the very resource that meta-state has now, not to another of its
/// name.
QMap<model::ItemRef, QString> proveRemovals(const config::Configuration &configuration,
                                            const meta::MetaState &meta, const QList<model::ItemRef> &items,
                                            const RemovalEvidence &evidence);

/// Whether a version of the files can be read, and does not give this access.
using Withholds = std::function<bool(const QString &version, const meta::Grant &grant)>;

/// The same for revocations, by itemOfRevocation(): the version in which this line of work undid one that it
/// had.
QMap<model::ItemRef, QString> proveRestorations(const QList<meta::Revocation> &revocations,
                                                const Withholds &withholds, const RemovalEvidence &evidence);

/// Gives each declared item of `entries` that is deployed its ID, and adds it to `sightings`.
void addSightings(Sightings &sightings, const Sightings &entries, const meta::MetaState &meta);

} // namespace csis::lifecycle
