// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/builderroot.h"

#include "core/aws/place.h"
#include "core/base/jsonnumbers.h"
#include "core/base/names.h"
#include "core/gate/planfile.h"
#include "core/model/statelessbackend.h"
#include "core/stateless/knownresources.h"
#include "core/stateless/stamping.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/toolsignin.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/targetkind.h"
#include "workers/store/say.h"
#include "workers/tools/providers.h"

#include <QDir>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

constexpr auto pendingFile = "tfplan.stateless.json"_L1;
constexpr auto outputsRunKey = "csis_run"_L1;

// Empty in a runner script.
QString currentRun()
{
    return qEnvironmentVariable(runs::runVariable.data());
}

EstateRequest keepingEverything(EstateRequest request)
{
    request.policy.undeclaredTagged = Policy::Undeclared::Keep;
    return request;
}

} // namespace

BuilderRoot::BuilderRoot(BuilderRequest request, runs::LoadedTree tree, Reporter reporter)
    : m_request(std::move(request)), m_tree(std::move(tree)), m_reporter(std::move(reporter))
{
    const bool isStorage = m_request.folder.endsWith("/storage-generation"_L1);
    m_builder = m_tree.configuration->builder(
        isStorage ? config::BuilderClass::Storage : config::BuilderClass::Instance, m_request.builder);
    m_runtime = m_builder ? aws::runtimeOf(*m_tree.configuration, *m_builder) : nullptr;
}

Result<EstateRequest> BuilderRoot::estateRequest() const
{
    if (!m_runtime)
        return failure(
            u"stateless.root"_s,
            say("%1 is not the working copy of an AWS builder named '%2'. Generate the project again.")
                .arg(m_request.folder, m_request.builder));
    const KnownResources known = knownResources(m_tree.meta, m_request.builder);
    EstateRequest request;
    request.estate = m_request.estate;
    request.root = m_request.folder;
    request.tool = m_request.tool;
    request.environment = m_tree.target == runs::Target::Cloud
                              ? cloud::environmentFor(*m_runtime, tools::toolEnvironment())
                              : tools::toolEnvironment();
    request.isSandbox = m_tree.target == runs::Target::Sandbox;
    request.planArguments = m_request.arguments;
    request.known = known.seeds;
    request.policy.moves = known.moves;
    request.policy.allowsUnrecorded = true; // meta-state records a builder's untagged resources
    request.policy.declaredUntagged = Policy::Taken::Report;
    if (!m_request.importedState.isEmpty() && QFile::exists(m_request.importedState))
        request.state = runs::contentsOf(m_request.importedState);
    return request;
}

Result<EstatePlan> BuilderRoot::discover(Result<EstateRequest> request)
{
    if (!request)
        return std::unexpected(request.error());
    m_planner.emplace(std::move(*request), m_reporter);
    m_stop = [this] { m_planner->stop(); };
    return m_planner->inspect().and_then([this] { return m_planner->plan(); });
}

QByteArray BuilderRoot::plannedFile(const QString &name) const
{
    return runs::contentsOf(m_planner->workspace().folder() + u'/' + name);
}

Result<void> BuilderRoot::write(const QString &name, const Result<QByteArray> &bytes) const
{
    return bytes.and_then([&](const QByteArray &contents) {
        return files::replaceFile(m_request.folder + u'/' + name, contents, {.root = {}, .mode = 0600});
    });
}

Result<void> BuilderRoot::writeOutputs(const Result<QByteArray> &state) const
{
    return write(terraform::statelessOutputsFile,
                 state.and_then(outputsOf).transform([](const QByteArray &outputs) {
                     QJsonObject json = readExactJson(outputs).object();
                     json.insert(outputsRunKey, currentRun());
                     return untagNumbers(QJsonDocument(json).toJson());
                 }));
}

Result<void> BuilderRoot::plan()
{
    const Result<EstatePlan> planned = discover(estateRequest());
    if (!planned)
        return std::unexpected(planned.error());
    for (const AdoptionCandidate &candidate : planned->estate.foreign.candidates) {
        if (candidate.blocks)
            return failure(u"stateless.unowned"_s,
                           say("%1: %2 already exists and does not belong to this project. Use another name.")
                               .arg(candidate.address, candidate.id));
    }
    for (const QString &note : planned->estate.notes)
        m_reporter.say(note);
    // The short form of a change may cut a decrypted value, which the run could then no longer conceal.
    m_reporter.say(planned->estate.hasChanges() ? planned->toolOutput : say("No changes."));
    if (!m_request.importedState.isEmpty() && !planned->onlyTags)
        return failure(u"stateless.migration"_s,
                       say("A move to stateless mode may only add ownership tags. Revert the other changes, "
                           "or apply them with the old backend first."));
    const QByteArray saved = plannedFile(EstatePlanner::planFile);
    return write(terraform::statelessStateFile, m_planner->workspace().state())
        .and_then([&] {
            return write(QLatin1StringView(markersFile), plannedFile(QLatin1StringView(markersFile)));
        })
        .and_then([&] { return write(pendingFile, planned->pending.encode()); })
        .and_then([&] {
            return planned->estate.hasChanges() ? Result<void>()
                                                : writeOutputs(gate::planMember(saved, "tfstate"));
        })
        .and_then([&] { return write(u"tfplan"_s, saved); });
}

QString BuilderRoot::leaseStore() const
{
    const auto *backend = dynamic_cast<const model::StatelessBackend *>(
        terraform::bindWorkspace(*m_tree.configuration, *m_builder, m_runtime).backend);
    if (!backend || backend->leaseStore.isEmpty() || m_tree.target == runs::Target::Sandbox)
        return {};
    return RecordStore::locate(backend->leaseStore, m_tree.configuration->root);
}

QList<ProviderPlace> BuilderRoot::providerPlaces() const
{
    return {{superSafeName(m_request.builder), m_runtime->region, m_runtime->credentials.profileName}};
}

Result<void> BuilderRoot::check()
{
    const Result<EstateRequest> request = estateRequest();
    const Result<PendingApply> pending =
        PendingApply::decode(runs::contentsOf(m_request.folder + u'/' + pendingFile));
    if (!request || !pending)
        return std::unexpected(request ? pending.error() : request.error());
    EstateAccess access(*request, m_reporter);
    m_stop = [&] { access.stop(); };
    const auto forgetStop = qScopeGuard([this] { m_stop = {}; });
    return access.signIn(providerPlaces()).and_then([&] { return access.beforeApply(*pending); });
}

Result<void> BuilderRoot::apply(const std::function<void(const QString &)> &output)
{
    Result<EstateRequest> request = estateRequest();
    const Result<PendingApply> pending =
        PendingApply::decode(runs::contentsOf(m_request.folder + u'/' + pendingFile));
    if (!request || !pending)
        return std::unexpected(request ? pending.error() : request.error());
    request->records = leaseStore();
    request->takesLease = true;
    const QList<ProviderPlace> places = providerPlaces();
    EstateAccess access(*request, m_reporter);
    Tool tool(request->tool, request->environment, request->root);
    tool.providers().allowApplies(request->isSandbox);
    m_stop = [&] {
        access.stop();
        tool.stop();
    };
    const auto forgetStop = qScopeGuard([this] { m_stop = {}; });
    connect(&access, &EstateAccess::leaseLost, this, &BuilderRoot::stop);
    const QStringList arguments = QStringList{u"apply"_s, u"-input=false"_s, u"-backup=-"_s} +
                                  m_request.arguments + QStringList{u"tfplan"_s};
    return access.openStore(places)
        .and_then([&] { return access.lock(); })
        .and_then([&](const QString &) { return access.signIn(places); })
        .and_then([&] { return access.beforeApply(*pending); })
        .and_then([&]() -> Result<void> {
            if (!tool.run(arguments, output).ok())
                return std::unexpected(access.afterFailedApply(
                    runs::contentsOf(m_request.folder + u'/' + terraform::statelessStateFile)));
            QDir(m_request.folder).remove(pendingFile);
            return access.afterApply(*pending);
        })
        .and_then([this] {
            return writeOutputs(runs::contentsOf(m_request.folder + u'/' + terraform::statelessStateFile));
        });
}

Result<void> BuilderRoot::refreshOutputs()
{
    const QJsonDocument outputs =
        readStateJson(runs::contentsOf(m_request.folder + u'/' + terraform::statelessOutputsFile));
    if (!currentRun().isEmpty() && outputs[outputsRunKey] == currentRun())
        return {};
    // The outputs of a plan with changes describe the future.
    return discover(estateRequest().transform(keepingEverything)).and_then([this](const EstatePlan &planned) {
        return writeOutputs(planned.estate.hasChanges()
                                ? m_planner->exportState()
                                : gate::planMember(plannedFile(EstatePlanner::planFile), "tfstate"));
    });
}

Result<void> BuilderRoot::exportState()
{
    return discover(estateRequest()).and_then([this](const EstatePlan &planned) -> Result<void> {
        if (!planned.onlyTags)
            return failure(u"stateless.migration"_s,
                           say("The configuration has changes that are not applied. Revert them, or apply "
                               "them in stateless mode first."));
        return write(terraform::statelessStateFile, m_planner->exportState());
    });
}

void BuilderRoot::stop()
{
    if (m_stop)
        m_stop();
}

} // namespace csis::stateless
