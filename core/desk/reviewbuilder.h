// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/desk/plandetails.h"
#include "core/desk/review.h"
#include "core/meta/records.h"

#include <QCoreApplication>
#include <QHash>
#include <QJsonArray>
#include <QJsonObject>
#include <QMap>

#include <optional>

namespace csis::desk {

/// Collects the events of a run and turns them into a Review. Copies are cheap.
class ReviewBuilder
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::ReviewBuilder)
public:
    /// Returns true if the event may have changed the review.
    bool addEvent(const QJsonObject &event);
    void setPlanDetails(const QString &root, const PlanDetails &details);
    /// Resource addresses contain HCL labels. This supplies the YAML names they were derived from.
    void addNames(const config::Configuration &configuration, const meta::MetaState &state);
    /// Call when the process has exited. It matters if the run never sent `run-finished`.
    void processEnded(bool stoppedByUser, const QString &errorOutput);

    /// The path of each root module's plan JSON.
    QMap<QString, QString> planFiles() const;
    /// False if the resource differs from its state only by provider normalisation.
    bool isRealDrift(const QString &root, const QString &address) const;
    Review build() const;

private:
    struct RootModule
    {
        QJsonObject plan;
        QJsonObject gate;
        QJsonArray resources;
        QStringList waitsFor;
        std::optional<PlanDetails> details;
        QString answer;
        bool asked = false;
        bool applied = false;
    };

    void addName(const QString &kind, const QString &name);
    bool finishStep(const QJsonObject &event);
    bool addRootEvent(const QString &type, const QJsonObject &event);
    model::ItemRef itemAt(const QString &address, const QString &root) const;
    QList<ItemChanges> itemsOf(const QString &name, const RootModule &root) const;
    RunBlock gateBlock(const QString &name, const RootModule &root) const;
    void addRoot(Review &review, const QString &name, const RootModule &root) const;
    QStringList rootNotes(const Review &review) const;
    Review::Status statusOf(const Review &review) const;
    static Remedy unmountRemedy(const QString &instance, const QString &storage);

    QJsonObject m_started;
    QJsonObject m_finished;
    QStringList m_accounts;
    QMap<QString, RootModule> m_roots;
    QHash<QString, QJsonObject> m_steps;
    QHash<QString, QString> m_errorOutput;  ///< the end of each step's standard error
    QHash<model::ItemRef, QString> m_names; ///< by kind and HCL label
    QStringList m_validationErrors;
    QList<RunBlock> m_blocks;
    QList<RunBlock> m_failures;
};

} // namespace csis::desk
