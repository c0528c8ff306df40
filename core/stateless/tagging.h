// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/binding.h"
#include "core/stateless/lint.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// Decides which ownership tags each declared resource gets from the next plan.
class Tagging
{
public:
    struct Context
    {
        const BindingScope &scope;
        const Binding &binding;
        const Policy &policy;
        const QHash<QString, BlockFacts> &blocks;
        bool hasRecords = false;
        bool revealsRemovals = false; ///< only tags can tell a later run what the configuration had
    };

    /// `revision` is the one that the record store gets from this apply.
    explicit Tagging(qint64 revision = 0) : m_revision(revision) {}

    /// Before the first plan: expects an existing resource with the tags `live` to stay as it is.
    void assume(const Address &address, const Tags &live, const Context &context);
    /// Follows a plan. Returns an error for each address that tags cannot hold.
    QList<Error> update(const PlanView &view, const Context &context);
    /// Makes update() give the revision to the resources that this plan changes anyway. A later run
    /// recognizes an older copy of the records by it.
    void revise(const PlanView &view, const Context &context);

    /// By address.
    const QMap<QString, Tags> &tags() const { return m_tags; }
    bool usesRevision() const { return !m_revised.isEmpty(); }

private:
    Result<void> decide(const Address &address, const Tags &live, const Context &context, bool isChanged,
                        const QStringList &settings = {});

    qint64 m_revision;
    QSet<QString> m_revised;   ///< addresses that get m_revision
    QSet<QString> m_fixedTags; ///< addresses that a change of tags would replace
    QMap<QString, Tags> m_tags;
};

/// The tags of a resource. A Kubernetes object has its revision in an annotation.
Tags liveMarkers(const QJsonObject &attributes);

/// Once a resource has `tofu-arguments`, every run keeps it current, so that it cannot hold an outdated
/// `force_destroy`.
bool usesArgumentsTag(const PlannedInstance &instance, bool revealsRemovals);

} // namespace csis::stateless
