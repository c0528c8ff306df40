// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/plandetails.h"
#include "core/runreview/review.h"

#include <QCoreApplication>

namespace csis::runreview {

/// What a run has reported about one root module.
struct RootReport
{
    /// The operations of an apply on one resource.
    using Operations = QMap<events::ResourceProgress::Action, events::ResourceProgress>;

    events::Plan plan;
    std::optional<events::Gate> gate;
    std::optional<PlanDetails> details;
    QHash<QString, QString> ids;         ///< by address; only a stateless run reports them
    QHash<QString, Operations> progress; ///< by address
    QList<events::Resources::Resource> resources;
    events::Waiting waiting;
    bool isUnplanned = false; ///< the run found that it needs no plan
    std::optional<events::Answer::Choice> answer;
    QStringList finishedSteps; ///< only of a bake
    bool asked = false;
    bool applied = false;
};

/// Turns gate results into the items, blocks and remedies of a review. No decision reads a message.
class GateReview
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::GateReview)
public:
    void setKind(events::RunKind kind) { m_kind = kind; }
    /// Resource addresses contain HCL labels. This supplies a YAML name that one was derived from.
    void addName(const QString &kind, const QString &name);

    /// In a project, the storage or instance that an address belongs to. Otherwise the resource itself.
    model::ItemRef itemAt(const QString &address, const QString &root) const;
    QList<ItemChanges> itemsOf(const RootReport &root) const;
    /// The requested destroys of a root module that cannot be planned yet.
    QList<ItemChanges> itemsOf(const events::Waiting &waiting) const;
    /// In a project, each blocked item has its own.
    QList<RunBlock> blocksOf(const events::Gate &gate) const;
    static Remedy unmountRemedy(const QString &instance, const QString &storage);

private:
    RunBlock blockOf(const events::Gate &gate) const;
    void addConsequences(ItemChanges &item, const events::Change &change, ReviewAction action) const;
    QString adviceFor(const events::Change &change, const model::ItemRef &item) const;
    static QString adviceFor(const gate::Block &block);
    static Remedy remedyFor(const gate::Remedy &remedy, const gate::Block &block, const model::ItemRef &item);

    events::RunKind m_kind = events::RunKind::Project;
    QHash<model::ItemRef, QString> m_names; ///< by kind and HCL label
};

} // namespace csis::runreview
