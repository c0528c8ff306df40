// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/emit.h"


#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

QJsonValue jsonOrNull(const QString &text)
{
    return text.isEmpty() ? QJsonValue(QJsonValue::Null) : QJsonValue(text);
}

} // namespace

QString outcomeName(ApplyOutcome outcome)
{
    switch (outcome) {
    case ApplyOutcome::NotAttempted: return u"not-attempted"_s;
    case ApplyOutcome::NoScript: return u"no-script"_s;
    case ApplyOutcome::StaleScriptSkipped: return u"stale-script-skipped"_s;
    case ApplyOutcome::Skipped: return u"skipped"_s;
    case ApplyOutcome::DryRun: return u"dry-run"_s;
    case ApplyOutcome::Failed: return u"failed"_s;
    case ApplyOutcome::Executed: return u"executed"_s;
    }
    std::unreachable();
}

QByteArray encodeSummary(const Summary &summary)
{
    QJsonArray lifecycles;
    for (const Summary::Part &part : summary.lifecycles) {
        lifecycles.append(QJsonObject{{u"lifecycle"_s, part.lifecycle},
                                      {u"status"_s, part.status},
                                      {u"runner_script"_s, jsonOrNull(part.runnerScript)},
                                      {u"deferred_commands"_s, part.deferredCommands},
                                      {u"error"_s, jsonOrNull(part.error)}});
    }
    QJsonObject apply;
    for (auto it = summary.apply.begin(); it != summary.apply.end(); ++it)
        apply.insert(it.key(), outcomeName(*it));
    QJsonObject bakes;
    for (auto it = summary.bakePlan.begin(); it != summary.bakePlan.end(); ++it)
        bakes.insert(it.key(), *it);
    QJsonObject state;
    for (auto it = summary.state.begin(); it != summary.state.end(); ++it)
        state.insert(it.key(), *it);
    QJsonObject object{{u"run_id"_s, summary.runId},
                       {u"requested"_s, QJsonArray::fromStringList(summary.requested)},
                       {u"dry_run"_s, summary.dryRun},
                       {u"ok"_s, summary.ok},
                       {u"validation_errors"_s, QJsonArray::fromStringList(summary.validationErrors)},
                       {u"lifecycles"_s, lifecycles},
                       {u"apply"_s, apply},
                       {u"meta_state_commit"_s, jsonOrNull(summary.metaStateCommit)},
                       {u"error"_s, jsonOrNull(summary.error)},
                       {u"state"_s, state.isEmpty() ? QJsonValue(QJsonValue::Null) : QJsonValue(state)},
                       {u"overlays"_s, QJsonArray::fromStringList(summary.overlays)},
                       {u"undeclared"_s, QJsonArray::fromStringList(summary.undeclared)},
                       {u"bake_plan"_s, bakes}};
    if (!summary.waiting.isEmpty())
        object.insert(u"waiting"_s, QJsonArray::fromStringList(summary.waiting));
    return QJsonDocument(object).toJson();
}

} // namespace csis::lifecycle
