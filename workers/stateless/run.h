// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/gate/fingerprint.h"
#include "core/gate/guards.h"
#include "core/stateless/convergence.h"
#include "core/stateless/settings.h"
#include "workers/stateless/plannedchange.h"

#include <QProcessEnvironment>

#include <functional>

namespace csis::stateless {

/// What a run without a state was asked to do.
struct RunRequest : EstateSettings {
    QString root;
    QString tool;   ///< a program
    QProcessEnvironment environment;
    QMap<QString, QString> variables;
    QStringList valueFiles; ///< absolute
    QStringList planArguments;
    std::optional<QList<Seed>> known; ///< for a builder's root module: the resources in meta-state
    std::optional<QByteArray> state; ///< a state whose objects are this estate's from now on
    gate::Whitelist whitelist;
    QList<gate::GuardSanction> allowedChanges;
    bool allServices = false;
    int parallelism = 10;

    int discoveryAttempts() const { return attempts > 0 ? attempts : 4; }
};

/// A plan that was made from nothing but the source and the cloud.
struct Planned {
    QString estate;
    QList<PlannedChange> changes;
    qsizetype known = 0; ///< objects that were known again
    gate::Verdict verdict;
    gate::PlanTerms terms;
    QStringList notes;
    QStringList kept;       ///< undeclared resources that stay
    bool movesRecords = false; ///< a move changes the address of a record
    bool isComplete = true; ///< false: some types could not be checked for undeclared resources

    QMap<QString, QString> released; ///< IDs of the resources that leave the estate, by address
    QList<CloudPlace> targets;
    ForeignReport foreign;
    bool reportsForeign = false; ///< false: `foreign` covers only the types that the plan might duplicate

    bool hasChanges() const;
    /// True when it writes tags of ours and changes nothing else.
    bool onlyMarks() const;
};

/// What another process needs in order to apply a plan. It contains secrets.
struct SavedPlan {
    QByteArray plan;
    QByteArray state;
    QByteArray markers;
    QByteArray pending; ///< for PendingApply::decode
};

/// What a run says while it works.
struct Voice {
    std::function<void(const QString &line)> say;
    std::function<void(const QString &text)> output; ///< of the tool's apply
    std::function<void(const Diagnostic &finding)> finding;
};

/// One run. Everything that it writes lies in memory and goes with it.
class Run : public QObject
{
    Q_OBJECT
public:
    Run(RunRequest request, Voice voice);
    ~Run() override;

    /// Makes a plan. Errors: "stateless.…", those of the services and of the tool; several are said first.
    Result<Planned> plan();
    SavedPlan savedPlan() const;
    /// Applies what `plan` made. Errors: "stateless.tool", "stateless.stopped".
    Result<void> apply();
    /// The outputs after the apply, as a state without objects that other roots can read. Errors: "stateless.state".
    Result<QByteArray> outputs() const;
    /// An ordinary state of the resources that `plan` found. Changes nothing in AWS. Errors: "stateless.tool".
    Result<QByteArray> exportState();
    /// Ends politely what goes on; called again it goes one step further.
    void stop();

private:
    class Work;
    std::unique_ptr<Work> m_work;
};

} // namespace csis::stateless
