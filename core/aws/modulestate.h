// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/schedule.h"

#include <QJsonObject>
#include <QMap>

namespace csis::aws {

/// The resources of one module call in an OpenTofu state. Settings come out in the form that meta-state
/// records.
struct ModuleState
{
    QMap<QString, QJsonObject> resources; ///< their attributes, by address within the module

    /// `path` is an address and then an attribute, as in
    /// "aws_instance.this.root_block_device[0].volume_size".
    QJsonValue at(const QString &path) const;
    /// The `for_each` keys of a resource, sorted.
    QStringList keysOf(const QString &resource) const;
    /// Only the first period and the zone. They are empty if the instance has no schedule.
    model::Schedule schedule() const;
    /// The lifecycle rule of a bucket that has this ID.
    QJsonValue bucketRule(QStringView id) const;
    /// The days of a lifecycle policy of a file system, such as "transition_to_ia".
    QString transitionDays(QStringView policy) const;
    /// Empty if the module does not manage that.
    QString publicAccess() const;
};

/// Providers store an unset attribute as null, 0 or an empty string.
QString settingValue(const QJsonValue &attribute);

} // namespace csis::aws
