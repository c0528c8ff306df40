// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"
#include "core/runreview/gatereview.h"

namespace csis::runreview {

/// Collects the events of a run and turns them into a Review. Copies are cheap.
class ReviewBuilder
{
    Q_DECLARE_TR_FUNCTIONS(csis::runreview::ReviewBuilder)
public:
    /// Returns true if the event may have changed the review.
    bool addEvent(const events::Event &event);
    void setPlanDetails(const QString &root, const PlanDetails &details);
    /// Supplies the YAML names of the items.
    void addNames(const config::Configuration &configuration, const meta::MetaState &state);
    /// The pending changes that Studio knows. They give the rows until the run has sent its own.
    void expect(const QList<events::PendingItem> &items) { m_expected = {items}; }
    /// Call when the process has exited. It matters if the run never sent `run-finished`, or if the command
    /// went on afterward and `failed`. Returns whether that changed the review.
    bool processEnded(bool stoppedByUser, const QString &errorOutput, bool failed = false);

    /// The path of each root module's plan JSON.
    QMap<QString, QString> planFiles() const;
    const events::RunStarted &started() const { return m_started; }
    events::Forecast forecast() const { return m_forecast.value_or(m_expected); }
    /// Only a stateless run has one.
    const std::optional<events::Estate> &estate() const { return m_estate; }
    const QList<Diagnostic> &validationErrors() const { return m_validationErrors; }
    Review build() const;

    // For events::deliver().
    void take(const events::RunStarted &started);
    void take(const events::RunFinished &finished) { m_finished = finished; }
    void take(const Diagnostic &diagnostic);
    void take(const events::TargetChecked &target);
    void take(const events::Blocked &blocked);
    void take(const events::Note &note);
    void take(const events::StepsPlanned &planned);
    void take(const events::StepFinished &finished);
    void take(const events::ResourceProgress &progress);
    void take(const events::Waiting &waiting) { m_roots[waiting.root].waiting = waiting; }
    void take(const events::Skipped &skipped);
    void take(const events::Forecast &forecast);
    void take(const events::Remaining &remaining) { m_remaining = remaining; }
    void take(const events::Estate &estate);
    void take(const events::Plan &plan);
    void take(const events::Gate &gate) { m_roots[gate.root].gate = gate; }
    void take(const events::Ask &ask);
    void take(const events::Answer &answer);
    void take(const events::Resources &found) { m_roots[found.root].resources = found.resources; }

private:
    void finishBakeStep(const QString &step);
    void addRoot(Review &review, const RootReport &root) const;
    void addEstate(Review &review) const;
    void addForecast(Review &review) const;
    void addCosts(Review &review) const;
    void addFailures(Review &review) const;
    void addErrors(Review &review) const;
    QStringList rootNotes() const;
    Review::Status statusOf(const Review &review) const;

    QString m_run;
    QString m_time; ///< of the first event
    events::RunStarted m_started;
    std::optional<events::RunFinished> m_finished;
    std::optional<events::Estate> m_estate;
    std::optional<events::Forecast> m_forecast;
    std::optional<events::Remaining> m_remaining;
    std::optional<events::Ask> m_nameQuestion;
    GateReview m_gates;
    QList<ItemChanges> m_earlierPasses; ///< what they applied
    QStringList m_accounts;
    QList<events::Skipped> m_skipped;
    QMap<QString, RootReport> m_roots;
    QHash<QString, events::Step> m_steps;
    QHash<QString, QString> m_errorOutput; ///< the end of each step's standard error
    /// A side effect that is under way, and what it printed last.
    struct Activity
    {
        events::Step step;
        QString line;
    };
    std::optional<Activity> m_activity;
    QList<Diagnostic> m_validationErrors;
    QList<Diagnostic> m_validationWarnings;
    QList<events::Note> m_notices;
    bool m_hasApproval = false;
    bool m_isSingleFile = false;
    events::Forecast m_expected;
    QList<RunBlock> m_blocks;
    QList<RunBlock> m_failures;
};

} // namespace csis::runreview
