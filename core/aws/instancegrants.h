// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/instanceviews.h"

// The instances of a project share a role, so each bucket and each secret says which of them may use it.
namespace csis::aws {

/// The recorded setting that lists an instance's read-only storages.
inline constexpr QLatin1StringView readOnlySetting{"storages.read_only"};

/// What the names of the parameters that a role can read begin with.
QString secretsPath(const QString &profile);

/// Empty unless the storage is a bucket.
QString bucketOf(const config::Configuration &configuration, const model::Storage &storage);

/// An instance's access to the objects under a prefix.
struct BucketGrant
{
    QString bucket;
    QString prefix; ///< empty for the whole bucket
    bool writes = false;
};

/// What one instance may use.
struct InstanceGrants
{
    QString name;
    QString profile;
    QString runtime;
    QString builder;
    QList<BucketGrant> buckets;
    QStringList secrets; ///< the names of parameters

    /// `instance` must have its values decrypted. Groups that share a role share its `access`.
    static InstanceGrants of(const InstanceView &instance, const model::Access &ofRole = {});
    /// Those of every instance that has a role, including the retained ones.
    static QList<InstanceGrants> all(const config::Configuration &configuration, const meta::MetaState &meta);
};

/// Why an apply of these instances may have to change a bucket's policy or a secret's tags. Empty if it
/// cannot.
terraform::SourceList grantSources(const Scope &scope, const QList<const model::Instance *> &instances);

/// The `secrets` of its last apply.
QStringList recordedSecrets(const meta::MetaState &meta, const QString &instance);

/// Shell lines that wait until the apply has granted a new instance what its `userdata` may need.
QString grantWait(const InstanceView &instance);

} // namespace csis::aws
