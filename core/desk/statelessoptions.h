// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/result.h"

#include <QCoreApplication>
#include <QStringList>
#include <QVariantMap>

namespace csis::desk {

enum class StatelessAction { Check, Plan, Apply, Destroy, ImportState, ExportState, Move };

/// A choice that the user made about one resource of a plan.
struct Decision
{
    enum class Kind { Adopt, AllowDestroy, AllowChange, Ignore };
    Kind kind = Kind::Adopt;
    QString address;
    QString value; ///< the ID to adopt or ignore, or the gate rule to allow

    /// True if both cannot be chosen together, such as two resources for one address.
    bool conflictsWith(const Decision &other) const;
    bool operator==(const Decision &) const = default;
};

/// The inputs of a `stateless` command. Empty values are left to the folder's own settings.
struct StatelessOptions
{
    Q_DECLARE_TR_FUNCTIONS(csis::desk::StatelessOptions)
public:
    QString folder;
    QString estate;
    QString sandboxProject; ///< the project whose sandbox is the target; empty for the cloud
    QString profile;
    QString records;
    QString undeclared;
    QStringList variables; ///< NAME=VALUE
    QStringList variableFiles;
    bool initRecords = false;
    bool reportForeign = true;
    QList<Decision> decisions;
    QStringList subjects = {};      ///< the state file to import or export, or the two addresses of a move
    QStringList remedyOptions = {}; ///< of the remedies that the user chose for this command

    Result<void> validate() const;
    /// The command line, to be run in `folder`. A check and an export print JSON, and the others print
    /// events.
    QStringList arguments(StatelessAction action) const;
    /// What to remember for the folder. Leaves out the target, decisions, and variables, which may be secret.
    QVariantMap toSettings() const;
    static StatelessOptions fromSettings(const QVariantMap &settings);

    bool operator==(const StatelessOptions &) const = default;
};

} // namespace csis::desk
