// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/accesschange.h"

#include <QStringList>

namespace csis::events {

/// What a run expects to change, from the configuration and meta-state alone. It lets a review show the root
/// modules that cannot be planned yet. It is not complete: only a plan compares every setting.
struct Forecast
{
    /// A YAML key with its applied and its declared value. `before` is empty for a new item.
    struct Setting
    {
        QString key;
        QString before;
        QString after;
    };

    struct Item
    {
        enum class Action { Update, Create, Replace, Destroy };

        QString root;
        QString kind; ///< "instances" or "storages"
        QString name;
        Action action = Action::Update;
        QString type = {}; ///< of a storage: "ebs", "efs" or "s3"
        QString formerName = {};
        QList<Setting> settings = {};
        QStringList attached = {};
        QStringList detached = {};
        QStringList updates = {}; ///< the work inside a running instance, for people
        QList<AccessChange> access = {};
        bool keepsSnapshot = false; ///< of what is destroyed
        double monthly = 0;         ///< the difference in US dollars
        bool addsUsage = false;
        bool hasUnknownPrice = false;
    };

    QList<Item> items;
};

} // namespace csis::events
