// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/records.h"
#include "workers/stateless/cloudreader.h"

namespace csis::stateless {

/// What must happen before and after `tofu apply` of one plan. It can be saved, so that another process
/// applies the plan.
class PendingApply
{
public:
    using Progress = std::function<void(const QString &line)>;

    PendingApply() = default;
    /// `inventory` is what `scope` showed before the plan was made.
    PendingApply(DiscoveryScope scope, const Inventory &inventory, const PlanView &view,
                 const QList<Seed> &released);

    QByteArray encode() const;
    /// Errors: "stateless.plan".
    static Result<PendingApply> decode(const QByteArray &json);

    /// Errors: "stateless.changed" if tagged resources appeared or disappeared after the plan, those of
    /// discovery.
    Result<void> checkUnchanged(CloudReader &reader) const;
    /// Makes finish() not wait for resources whose records have no ownership tags.
    void skipUntagged(const Records &records);
    /// After a successful apply: untags the released resources and waits until AWS lists the new ones.
    /// Errors: "stateless.untag", "stateless.not-listed", those of discovery.
    Result<void> finish(CloudReader &reader, const Progress &progress, const std::stop_token &stop) const;

private:
    Result<void> release(const CloudAccess &cloud, const Progress &progress) const;
    Result<void> awaitListed(CloudReader &reader, const Progress &progress,
                             const std::stop_token &stop) const;

    DiscoveryScope m_scope;
    QSet<QString> m_owned;       ///< type, ID and address of each tagged resource
    QSet<QString> m_indexedOnly; ///< types that were listed only in part
    QJsonObject m_created;       ///< addresses, by the value of their tag
    QJsonObject m_released;      ///< type, provider and attributes, by address
};

/// After a failed apply without records: tags the resources that are tainted in its `state`. Returns a
/// sentence for each one.
QStringList markTainted(const QByteArray &state, const CloudAccess &cloud);

Error estateChanged();

} // namespace csis::stateless
