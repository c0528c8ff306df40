// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/gate/attributes.h"
#include "core/gate/plan.h"

#include <QCoreApplication>
#include <QHash>
#include <QMap>

#include <optional>

namespace csis::desk {

/// The output of `stateless check --json`.
struct StatelessCheck
{
    QList<Diagnostic> problems;
    QList<Diagnostic> undecided;
    QString estate;  ///< from the options, or else from the folder
    QString records; ///< from the options, or else from the folder
};

/// An existing resource that no estate owns.
struct UnownedResource
{
    QString type;
    QString id;
    QString region;
    QString name;
};

/// An unowned resource that matches one that the plan would create.
struct AdoptionCandidate
{
    QString address;
    QString id;
    QStringList matched; ///< names of the matching arguments
    bool blocks = false; ///< it has the same name, so the resource cannot be created
};

/// The output of `stateless plan --json` and `stateless apply --json`.
struct StatelessPlan
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::StatelessPlan)
public:
    QString estate;
    QStringList targets; ///< "ACCOUNT (REGION)"
    int known = 0;       ///< existing resources of the estate
    bool passed = false; ///< the gate result
    bool complete = false;
    QList<gate::Change> changes;
    QHash<QString, QList<gate::Attribute>> attributes; ///< by address
    QHash<QString, QString> ids;                       ///< by address
    QStringList gateErrors;
    QStringList failedChecks;
    QStringList notes;
    QStringList kept;
    QStringList released; ///< "ADDRESS (ID)"
    QList<UnownedResource> unowned;
    QList<AdoptionCandidate> candidates;
    QStringList otherEstates; ///< "NAME: COUNT"
    QStringList searched;
    QStringList notSearched; ///< "TYPE: REASON"

    bool hasChanges() const { return !changes.isEmpty() || !released.isEmpty(); }
    /// For example "create 2, destroy 1".
    QString summary() const;
    /// The address, followed by the ID if the resource exists.
    QString label(const QString &address) const;
};

/// What a finished `stateless` command printed.
struct StatelessReport
{
    std::optional<StatelessCheck> check;
    std::optional<StatelessPlan> plan;
    QString error; ///< the part of the log that explains a failure, short enough for a message bar
};

StatelessReport parseStatelessReport(const QByteArray &output, const QByteArray &log);

} // namespace csis::desk
