// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/gate/fingerprint.h"
#include "core/gate/guards.h"
#include "core/stateless/convergence.h"

#include <QProcessEnvironment>

#include <functional>

namespace csis::stateless {

/// What a run without a state was asked to do.
struct RunRequest {
    QString root;
    QString estate; ///< empty: the one that the source names
    QString tool;   ///< a program
    QProcessEnvironment environment;
    QMap<QString, QString> variables;
    QStringList valueFiles; ///< absolute
    Policy policy;
    std::optional<QByteArray> state; ///< a state whose objects are this estate's from now on
    gate::Whitelist whitelist;
    QList<gate::GuardSanction> allowedChanges;
    QString records; ///< location of the record store; empty: none
    bool takesLease = false;
    bool strict = false;
    bool allServices = false;
    int parallelism = 10;
    int attempts = 4; ///< of each discovery request
};

/// One thing that the plan would do.
struct PlannedChange {
    QString address;
    QString id;      ///< of the object that stands
    bool onlyMarks = false; ///< nothing but tags of ours changes
    QString verb;    ///< "create", "update", "replace", "destroy", "forget"
    QStringList details; ///< "size: 3 → 5"; nothing sensitive
    QJsonObject json;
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

    /// True when it writes tags of ours and changes nothing else.
    bool onlyMarks() const;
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
