// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"
#include "core/pending/rowtext.h"

#include <QDateTime>

/// Who applied what. runs.yaml has the runs of the checkouts whose commits this one has. applied.yaml has the
/// latest applies of each root module, and reaches every clone through the backend.
namespace csis::pending {

/// From the best to the worst. An entry without a result tells only whether its run succeeded.
enum class RunResult {
    Unknown,
    Succeeded,
    Generated,
    Planned,
    Applied,
    Declined,
    Blocked,
    Stopped,
    Unsuccessful,
    Failed
};

/// Who started a run, and with which configuration.
struct RunOrigin
{
    QString at; ///< ISO 8601
    QString who;
    bool isCi = false;
    QString commit = {}; ///< abbreviated; empty if no commit has the configuration
    QStringList overlays = {};
    QStringList lifecycles = {};
    QStringList scope = {}; ///< the options that limit or extend it, as on a command line
};

/// What an apply did to one item. `item.kind` is empty for the shared resources of a root module.
struct AppliedChange
{
    model::ItemRef item;
    Verb verb = Verb::Update;
    QStringList keys = {}; ///< of the settings; their values are in the commit
    QString formerName = {};
    bool isUnfinished = false;

    bool concerns(const model::ItemRef &one) const
    {
        return item.kind == one.kind && (item.name == one.name || formerName == one.name);
    }
};

/// The apply of one root module. Without a `root`, it is a whole run whose result none of those explains.
struct HistoryEntry
{
    QString run;
    QString root = {};
    RunResult result = RunResult::Unknown;
    /// Nothing if an earlier version or the Python program wrote the entry. Then nothing below is known
    /// either.
    std::optional<RunOrigin> origin = {};
    QList<AppliedChange> changes = {};
    QStringList allowed = {}; ///< the allow rules that the gate used

    /// Invalid if it is not known.
    QDateTime time() const;
    bool concerns(const model::ItemRef &item) const;
};

/// The result of an entry of runs.yaml.
RunResult resultOf(const yaml::Record &run);
/// The runs that set out to apply, newest first. Within a run, the worst result comes first.
QList<HistoryEntry> applyHistory(const meta::MetaState &meta);

/// Adds the result, the origin and the applies of a run to its entry of runs.yaml. Only a run that set out to
/// apply has an `origin`.
void describeRun(yaml::Record &run, RunResult result, const std::optional<RunOrigin> &origin,
                 const QList<HistoryEntry> &applies);
/// The bytes of applied.yaml with one more apply of a root module, and without the oldest ones.
QByteArray withApply(const meta::MetaState &meta, const HistoryEntry &apply);

} // namespace csis::pending
