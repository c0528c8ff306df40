// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costline.h"
#include "workers/cloud/accountview.h"

#include <QDateTime>

namespace csis::cloud {

/// What to look for.
struct LeftoverQuery
{
    /// A security group's name is passed as its Name tag, if it has none.
    std::function<bool(const QString &id, const live::AwsTags &tags)> matches;
    QStringList buckets;
    QStringList roles;
    QStringList profiles;
    bool fileSystems = true;
};

struct Leftover
{
    QString id;
    QString name;
    QList<cost::CostLine> charges; ///< without rates; a snapshot counts with the size of its volume
    QString kind = {};             ///< as in operations::BilledResource; empty for what is free
    QString storage = {};          ///< its csis_storage tag
    QDateTime created = {};        ///< of a snapshot
    bool isAttached = false;
    QString instance = {}; ///< of the snapshot of a root volume
    QDateTime since = {};  ///< from when it is billed, if AWS reports that
};

struct Leftovers
{
    QList<Leftover> resources;
    QStringList problems; ///< each leaves a kind of resource unknown
};

/// The resources that still exist, whether or not a state has them.
Leftovers findLeftovers(AccountView &account, const LeftoverQuery &query);

} // namespace csis::cloud
