// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"
#include "core/gate/guards.h"
#include "core/stateless/convergence.h"
#include "core/stateless/settings.h"

#include <QProcessEnvironment>

#include <functional>

namespace csis::stateless {

/// What to plan, and how.
struct EstateRequest : EstateSettings
{
    QString root;
    QString tool;
    QProcessEnvironment environment;
    bool isSandbox = false;
    QMap<QString, QString> variables;
    QStringList valueFiles; ///< absolute
    QStringList planArguments;
    std::optional<QList<Seed>> known; ///< for a builder's root module: the resources in meta-state
    std::optional<QByteArray> state;  ///< a state whose resources belong to this estate from now on
    std::optional<bool> prefersState; ///< to the record store, where they differ; no value: stop
    gate::Whitelist whitelist;
    QList<gate::GuardSanction> allowedChanges;
    bool allServices = false;
    bool upgradesProviders = false;
    bool destroys = false;    ///< plan the destruction of the whole estate
    bool onlyReads = false;   ///< nobody applies or approves the plan
    bool hasNewStore = false; ///< `records` is a NewRecordStore
    bool takesLease = false;  ///< if there is a record store
    int parallelism = 10;

    LintOptions lintOptions() const
    {
        return {!records.isEmpty(), strict, policy.allowsUnrecorded, policy.recordOnly, known.has_value()};
    }
};

/// Receives what a stateless run reports while it works.
struct Reporter
{
    std::function<void(const QString &line)> say;
    std::function<void(const Diagnostic &diagnostic)> diagnostic;
};

} // namespace csis::stateless
