// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/applycheck.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/gate/applycheck.h"
#include "core/gate/guards.h"
#include "core/gate/projectedstate.h"
#include "core/gate/record.h"
#include "core/gate/storedvalue.h"
#include "core/model/singlefile.h"
#include "workers/files/largefile.h"
#include "workers/files/system.h"
#include "workers/pipeline/sideeffects.h"
#include "workers/runs/backendclient.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/runs/tree.h"
#include "workers/tools/variables.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

bool isProject(const QDir &folder)
{
    return folder.exists(u"cfg/_config.yml"_s) || folder.exists(model::singleFile);
}

QString nearestRoot()
{
    QDir folder(QDir::currentPath());
    do {
        if (isProject(folder))
            return folder.absolutePath();
    } while (folder.cdUp());
    return {};
}

const model::ApplyFlag *flagOf(const model::ConfigMap &config, const QString &lifecycle)
{
    if (lifecycle == "identity"_L1)
        return &config.applyIdentity;
    if (lifecycle == "storage"_L1)
        return &config.applyStorage;
    if (lifecycle == "instances"_L1)
        return &config.applyInstances;
    return lifecycle == "release"_L1 ? &config.applyRelease : nullptr;
}

// A run checks this itself, under its lease. A runner script has no other check before its side effects.
std::optional<QString> planIsStale()
{
    constexpr int lockTimeoutSeconds = 0;
    const QJsonDocument listed = QJsonDocument::fromJson(contentsOf(sideEffectsFile));
    if (qEnvironmentVariableIsSet(runVariable.data()) || listed["effects"_L1].toArray().isEmpty())
        return std::nullopt;
    const QByteArray plan = contentsOf(u"tfplan"_s);
    const Result<gate::PlanState> planned = gate::readPlanState(plan);
    if (listed["sha256"_L1] != sha256Hex(plan) || (planned && planned->lineage == gate::projectedLineage))
        return std::nullopt;
    const gate::GateRecord record = gate::recordFrom(QJsonDocument::fromJson(contentsOf(u"tfplan.gate.json"_s)).object());
    const BackendClient backend({record.tool, {}, QDir::currentPath()});
    const Result<gate::StoredValue> now = backend.waitForLock(lockTimeoutSeconds).and_then([&] { return backend.pull(); }).and_then([](const QByteArray &state) {
        return gate::readStoredValue(state, gate::sharedRecordsName);
    });
    if (!now)
        return u"apply-check: "_s + now.error().message;
    // An encrypted plan does not show its serial, but the gate compared the guards with the state.
    if (!planned && record.guards.isEmpty())
        return tr("apply-check: the plan is encrypted and `gate_guards` is off, so a script cannot tell whether it is stale. Use `%1`.")
                  .arg(mention(Remedies::review()));
    const gate::Guards guards = gate::readGuards(contentsOf(record.guards)).value_or(gate::Guards());
    if (planned ? planned->lineage == now->lineage && planned->serial == now->serial : guards.revision == now->revision)
        return std::nullopt;
    return u"STALE PLANFILE: "_s + tr("another run changed the state after the plan. Plan again.");
}

} // namespace

// A plan that lies ready is applied only on the gate's word about this very file.
std::optional<QString> planNotJudged()
{
    const QString path = u"tfplan"_s;
    if (!QFileInfo::exists(path))
        return std::nullopt;
    const std::optional<QByteArray> plan = files::readLargeFile(path);
    const std::optional<QByteArray> record = files::readLargeFile(path + u".gate.json"_s);
    if (auto reason = gate::notJudged(record, plan ? sha256Hex(*plan) : QString()))
        return reason;
    const QString inputs = gate::recordFrom(QJsonDocument::fromJson(*record).object()).inputs;
    if (!inputs.isEmpty() && inputs != planInputsDigest(QDir::currentPath()))
        return u"STALE PLANFILE: "_s + tr("a file of the root module or of a module it calls changed after the gate. Plan again.");
    return std::nullopt;
}

ApplyCheckAnswer applyCheck(const ApplyCheckRequest &request)
{
    const QString folder = request.configRoot.isEmpty() ? nearestRoot() : QDir(request.configRoot).absolutePath();
    if (folder.isEmpty() || !isProject(folder))
        return {false, u"apply-check: no cfg/_config.yml found from the working directory up; refusing to apply"_s};
    QStringList overlays;
    for (const QString &overlay : request.overlays) {
        if (!QFile::exists(overlay))
            return {false, u"apply-check: overlay %1 is gone; refusing to apply"_s.arg(overlay)};
        overlays.append(QDir::current().absoluteFilePath(overlay));
    }
    const Result<LoadedTree> tree = loadTree({folder, overlays, {}}, files::SystemClock().now());
    if (!tree)
        return {false, tr("apply-check: %1; refusing to apply").arg(tree.error().message)};
    const model::ApplyFlag *flag = tree->configuration ? flagOf(tree->configuration->settings.config, request.lifecycle) : nullptr;
    if (!flag)
        return {false, tr("apply-check: the configuration in %1 cannot be read; refusing to apply").arg(folder)};
    const gate::ApplyQuestion question{request.lifecycle, folder, request.root, request.rootAliases, request.applyRuntime};
    const gate::ApplyAnswer answer = gate::applyCheck(question, *flag);
    if (!answer.allowed)
        return {false, answer.text};
    // A runner script hands its caller's variables to OpenTofu.
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment()); !usable)
        return {false, u"apply-check: "_s + usable.error().message};
    if (!qEnvironmentVariableIsEmpty("TF_DATA_DIR"))
        return {false, tr("apply-check: TF_DATA_DIR is set, so root modules would share one backend setting. Run `unset TF_DATA_DIR` and try again.")};
    if (const std::optional<QString> why = planNotJudged())
        return {false, *why};
    if (const std::optional<QString> why = request.isApplied ? std::nullopt : planIsStale())
        return {false, *why};
    return {true, answer.text};
}

} // namespace csis::runs
