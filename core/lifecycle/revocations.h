// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/grants.h"
#include "core/lifecycle/intent.h"

namespace csis::lifecycle {

/// The access that a configuration gives. Its values must be decrypted.
class DeclaredAccess
{
public:
    DeclaredAccess(const config::Configuration &configuration, const meta::MetaState &meta);

    bool gives(const meta::Grant &grant) const;
    /// False if no image has the group, so that nothing is known about its members.
    bool knows(const QString &group) const { return m_byGroup.contains(group); }

private:
    QMultiHash<QString, aws::AccountList> m_byGroup; ///< one for each image
    QHash<QString, aws::AccountList> m_byInstance;   ///< also by former names
    aws::Grants m_ofRoles;
};

/// What a deployed instance still allows, although the configuration does not.
struct AccessLoss
{
    QString instance;
    QString root;
    meta::InstanceContents contents;
    aws::Grants grants;
};

/// It does not matter whether the instances themselves can be applied, or are still declared.
QList<AccessLoss> accessLosses(const config::Configuration &configuration, const meta::MetaState &meta);

/// Those of all root modules.
QList<meta::Revocation> recordedRevocations(const meta::MetaState &meta);
/// Those that the configuration would undo.
QList<meta::Revocation> undoneRevocations(const config::Configuration &configuration,
                                          const meta::MetaState &meta);
/// Identifies a revocation among sightings and proofs.
model::ItemRef itemOfRevocation(const meta::Revocation &revocation);

/// Like a deletion, giving access back takes the user's name or one of `options.proofs`.
bool mayRestore(const meta::Revocation &revocation, const RunOptions &options);
/// The undone revocations that have neither, by user. A proof does not suffice for a login that comes back
/// without any of its keys, because another person could then own the files.
QMap<QString, QList<meta::Revocation>> unconfirmedRestorations(const config::Configuration &configuration,
                                                               const meta::MetaState &meta,
                                                               const RunOptions &options);
QList<Block> restorationBlocks(const config::Configuration &configuration, const meta::MetaState &meta,
                               const RunOptions &options);

/// As in "the login of member, a key of owner".
QString describeGrants(const aws::Grants &grants);
/// What was revoked from one user, when and by whom, and whether someone else could get it.
QString describeRevocations(const QList<meta::Revocation> &revocations,
                            const config::Configuration &configuration, const meta::MetaState &meta);
gate::Remedy restorationRemedy(const QString &user);

} // namespace csis::lifecycle
