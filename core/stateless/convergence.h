// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/deposedobjects.h"
#include "core/stateless/foreign.h"
#include "core/stateless/inventory.h"
#include "core/stateless/lint.h"
#include "core/stateless/planview.h"
#include "core/stateless/policy.h"
#include "core/stateless/records.h"
#include "core/stateless/tagging.h"

#include <QSet>

#include <map>

namespace csis::stateless {

/// The block name under which a plan shows untagged resources that the configuration does not declare.
inline constexpr char undeclaredName[] = "undeclared";
/// The same for foreign resources that the policy deletes.
inline constexpr char foreignName[] = "foreign";

/// Finds out, plan by plan, which objects of the cloud are the instances of a root. Each plan tells more: the instances, then
/// the names that hang on what was found, until nothing new comes. Holds no connection and starts nothing.
class Convergence
{
public:
    Convergence(BindingScope scope, Policy policy, CloudAccess cloud, QHash<QString, BlockFacts> blocks = {}, BlockGraph graph = {});

    /// Call before start(), with the resources that a project's meta-state records. The plan then treats them as a state would:
    /// those that no longer exist show as vanished, and no other rule, route or policy is deleted.
    void remember(const QList<Seed> &known);
    /// Call once, before the first plan. `records` has a value if there is a record store; the resources that the
    /// plan creates or changes are then tagged with `revision`.
    void start(Inventory inventory, const std::optional<Records> &records = {}, qint64 revision = 0);
    /// True if the plan writes that revision to a tag.
    bool usesRevision() const { return m_tagging.usesRevision(); }

    /// What the next plan is to be made from.
    QList<Seed> seeds() const;
    QMap<QString, Tags> markers() const { return m_policy.untagsDeclared ? QMap<QString, Tags>() : m_tagging.tags(); }

    /// Takes what the last plan said. True: another one is needed.
    bool learn(const PlanView &view);

    /// Once nothing new comes: adds the undeclared rules, routes, policies and attachments of the estate's resources, so that the
    /// next plan destroys them. True: there are some.
    bool settle(const PlanView &view);

    /// Makes the next plan destroy resources that are not the estate's.
    void deleteForeign(const QList<LiveObject> &resources, const PlanView &view);

    /// Once nothing new comes: prepares the seeds for `plan -destroy`.
    void destroyAll(const PlanView &view);
    /// Resources that leave the estate after the apply, with their current attributes.
    QList<Seed> released() const { return m_released.values(); }
    /// Resources without ownership tags that have a name which the plan needs.
    const QList<AdoptionCandidate> &obstacles() const { return m_obstacles; }
    /// Undeclared resources that stay because of the policy.
    const QStringList &kept() const { return m_kept; }
    /// False if a request failed that could have shown an undeclared resource.
    bool isComplete() const { return m_inventory.gaps.isEmpty(); }
    /// Why nothing may be applied, or even planned further.
    const QList<Error> &problems() const { return m_problems; }
    /// What people should know beside the plan.
    const QStringList &notes() const { return m_notes; }

private:
    enum class Standing {
        Marked, ///< a service told of it with our tags: it cannot be gone
        Listed, ///< the same, by a service that lists deleted resources for a while
        Named,  ///< the configuration names it: it may not be there, and may be somebody else's
        Owned,  ///< it belongs to another: it may not be there
    };
    struct Entry {
        Seed seed;
        Standing standing = Standing::Marked;
        bool isClaimed = false; ///< it may have no tags yet
        bool isLeftover = false; ///< added by settle()
        QSet<QString> restored = {}; ///< arguments already copied from the configuration
        QJsonObject imported = {}; ///< the remembered arguments of an imported state
    };

    void bind();
    bool keeps(Entry &entry, const PlannedInstance *instance);
    bool isOurs(const Entry &entry, const PlannedInstance &instance);
    bool isMarkedAs(const Marker &marker, const PlannedInstance &instance) const;
    void rename(LiveObject &object) const;
    void complete(Entry &entry, const PlannedInstance &instance);
    void followMoves(const PlanView &view, const QMap<QString, Address> &movedKeys);
    void lookUp(const TypeRow &row, const PlannedInstance &instance, Seed seed, bool wasDeclared);
    void removeUndeclared(const Seed &child, bool mustStay);
    QString existingId(const TypeRow &row, const PlannedInstance &instance, const QString &provider) const;
    void sweep(const TypeRow &row, const Entry &parent, const PlannedInstance &instance, const QSet<QString> &managed, const QSet<QString> &declaredTypes);
    void keep(const Seed &seed);
    void leaveUntagged(const Seed &seed);
    void reconsider(const QMap<QString, Entry> &earlier);
    void noteProtection(const TypeRow &row, const PlannedInstance &instance);
    void noteLimits(const PlanView &view);
    Lister &lister(const QString &provider);
    void note(const QString &text);
    void seek(const PlannedInstance &instance, const PlanView &view);
    void add(const Entry &entry);
    void mark(const PlanView &view);
    Tagging::Context tagContext() const { return {m_scope, m_binding, m_policy, m_blocks, m_hasRecords, mustRevealRemovals()}; }
    bool revise(const PlanView &view);
    void checkTakeovers(const PlanView &view);
    bool mustRevealRemovals() const { return !m_hasRecords && !m_policy.allowsUnrecorded && !m_known; }
    bool isRecordOnly(const Address &address) const { return m_policy.recordOnly.covers(address.type, address.text()); }
    void orderDestroys(const PlanView &view, bool destroysAll = false);
    void findTwins();
    void problem(const QString &id, const QString &message, const Advice &advice = {}) { m_problems.append({id, message, {}, advice}); }

    BindingScope m_scope;
    Policy m_policy;
    CloudAccess m_cloud;
    QHash<QString, BlockFacts> m_blocks;
    BlockGraph m_graph;
    std::map<QString, Lister> m_listers;
    Inventory m_inventory;
    bool m_hasRecords = false;
    Tagging m_tagging;
    DeposedObjects m_deposed;
    QHash<QString, QJsonObject> m_recordsById; ///< by type and id
    Binding m_binding;
    QMap<QString, Entry> m_entries; ///< by address
    QSet<QString> m_passed; ///< objects that are left out: they are gone, or the policy keeps them
    std::optional<QMap<QString, Seed>> m_known; ///< by address
    QList<Seed> m_vanished;
    QMap<QString, Seed> m_released; ///< by address
    QList<AdoptionCandidate> m_obstacles;
    QStringList m_kept;
    QList<Error> m_problems;
    QStringList m_notes;
};

} // namespace csis::stateless
