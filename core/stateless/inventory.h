// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/lister.h"

namespace csis::stateless {

/// What to look for.
struct DiscoveryScope
{
    QString estate;
    QSet<QString> types;      ///< their services are listed whatever the tag index reports
    QSet<QString> exhaustive; ///< types for which the tag index may not be used to save requests
    QStringList foreign;      ///< IDs whose tags are not read
    bool allServices = false;
};

/// The taggable resources that discovery saw.
struct Inventory
{
    QList<LiveObject> owned;
    QList<LiveObject> others;          ///< not the estate's; `attributes` holds their unique arguments
    QMap<QString, QString> gaps;       ///< by type: why its list is incomplete
    QSet<QString> indexedOnly;         ///< types whose list relies on the tag index, which can lag
    qint64 revision = 0;               ///< the highest one in the estate's tags
    bool hasRecordedResources = false; ///< the estate's tags are on a resource that only a record identifies
};

/// One account and region.
struct DiscoverySite
{
    QString provider;
    QString region;
    bool includesGlobal = true; ///< false if another site covers this account's global services
};

/// Adds the resources of one site to `into`. A request that AWS rejects becomes a gap; expired credentials
/// and cancellation are errors.
Result<void> discover(Lister &lister, const DiscoverySite &site, const DiscoveryScope &scope,
                      Inventory &into);

} // namespace csis::stateless
