// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

#include <QJsonObject>

namespace csis::operations {

/// Who can reach what once the project is applied. It is read from the views that the declarations and the
/// policies are generated from.
struct AccessTable
{
    struct Login
    {
        QString user;
        bool hasSudo = false;
        bool hasKey = false;
        QDate until = {}; ///< invalid unless the instance can enforce it
    };
    /// A mount, or the objects under a prefix of a bucket.
    struct Place
    {
        QString storage; ///< empty for a bucket of `access` that is none of the project's
        QString type;    ///< "ebs", "efs" or "s3"
        QString location;
        bool isWritable = false;
    };
    struct Instance
    {
        QString name;
        bool managesAccounts = false; ///< otherwise it has others than `logins`
        bool hasDocker = false;       ///< so every login is as good as root
        QList<Login> logins;
        QList<Place> places;
        QStringList secrets;
        QStringList policies;
        QStringList unfiltered; ///< what its users without sudo are not kept from, for lack of live updates
    };

    QList<Instance> instances;

    /// `configuration` must have its values decrypted.
    static AccessTable of(const config::Configuration &configuration, const meta::MetaState &meta);
    /// Only what concerns a user, an instance or a storage.
    AccessTable about(const model::ItemRef &item) const;
    QJsonObject toJson() const;
};

} // namespace csis::operations
