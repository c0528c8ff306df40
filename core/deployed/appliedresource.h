// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/deployed/resourcekind.h"
#include "core/meta/applied.h"

namespace csis::deployed {

/// One way in which a resource is not as it was applied.
struct Difference
{
    QString key; ///< of a field or a tag; empty if the resource is gone
    QString sentence;
    QStringList added = {}; ///< the entries that a list has only in AWS
};

/// A resource as an apply left it. What is encrypted in the project is `hiddenValue` here.
struct AppliedResource
{
    QString module;  ///< empty outside of one
    QString address; ///< within that
    QString id;
    QMap<QString, QString> values = {};
    std::optional<live::AwsTags> tags = {};

    const ResourceKind *kind() const { return ResourceKind::of(address.section(u'.', 0, 0)); }
    QString fullAddress() const { return module.isEmpty() ? address : module + u'.' + address; }
    QString name() const;
    bool hasHiddenValues() const;
    /// `found` is nothing if the resource does not exist.
    QList<Difference> compare(const std::optional<QJsonObject> &found,
                              const model::AwsRuntime &runtime) const;
};

/// The resources of a root module after its last complete apply. They are kept in its entry of applied.yaml,
/// so that drift can be found without a state or a plan.
struct AppliedResources
{
    using Attributes = QMap<QString, QJsonObject>; ///< by address within a module

    QList<AppliedResource> resources;
    QStringList omitted; ///< the types of those that are unknown, or that have a secret name

    /// `isPublic` tells whether a text may be stored.
    static AppliedResources from(const QMap<QString, Attributes> &modules,
                                 const config::Configuration &configuration,
                                 const std::function<bool(const QString &)> &isPublic);
    /// Nothing if the last apply failed, or if its version did not record them.
    static std::optional<AppliedResources> of(const meta::AppliedRoot &root);
    /// They count for as long as `root.run` stays.
    void storeIn(meta::AppliedRoot &root) const;
    static void removeFrom(meta::AppliedRoot &root);
};

} // namespace csis::deployed
