// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/cloud/machinesession.h"
#include "workers/runs/tree.h"

namespace csis::runs {

/// What a command says and how it ends.
struct CommandAnswer {
    int exit = 0;
    QStringList out;
    QStringList err;
    Advice advice = {};  ///< for `err`
    QString option = {}; ///< the argument whose value is at fault
    QString outcome = {}; ///< of a check: "passed", "simulated", "skipped" or "failed"
};

/// Exit code 1 with a line on standard error.
/// For a refusal whose advice says it all.
CommandAnswer refusalWith(const Advice &advice);
CommandAnswer refusal(const QString &line, const Advice &advice = {}, const QString &option = {});
CommandAnswer refusal(const Error &error, const QString &option = {});

/// The answer to a tree that cannot be loaded; nothing when it loads.
std::optional<CommandAnswer> loadFailure(const Result<LoadedTree> &tree);

/// An instance of a tree, where it runs, and who answers there.
struct MachineAccess {
    const model::Instance *instance = nullptr; ///< of the tree
    const model::AwsRuntime *runtime = nullptr;
    cloud::AwsClient client;

    /// Empty if meta-state has none.
    QString recordedId(const meta::MetaState &meta) const;
    /// The machine as the account has it. Errors: those of cloud::machineNamed.
    Result<live::Machine> machine(const meta::MetaState &meta) const;
};

/// Whether the caller runs anything on the instance, which needs the runtime's session mechanism.
enum class SessionUse { Required, None };

/// Errors, each with `verb` in front ("unmount"): "machine.unknown" (no such instance, or its runtime is none here),
/// "machine.session" (the runtime has no session mechanism), those of cloud::clientOf.
Result<MachineAccess> accessTo(const QString &verb, const config::Configuration &configuration, const QString &instance,
                               const QProcessEnvironment &environment, SessionUse session = SessionUse::Required);

/// UTC, "2026-02-01T09:00:00+00:00": as records have it.
QString recordTime();

} // namespace csis::runs
