// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/builderroot.h"

#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/gate/planfile.h"
#include "core/model/statelessbackend.h"
#include "core/stateless/knownresources.h"
#include "core/stateless/stamping.h"
#include "core/terraform/backendstateless.h"
#include "workers/files/atomic.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/verification.h"
#include "workers/stateless/aside.h"
#include "workers/stateless/lease.h"
#include "workers/stateless/pendingapply.h"
#include "workers/stateless/say.h"
#include "workers/stateless/scratch.h"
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

RunRequest keepingEverything(RunRequest request)
{
    request.policy.undeclaredTagged = Policy::Undeclared::Keep;
    return request;
}

} // namespace

BuilderRoot::BuilderRoot(BuilderRequest request, runs::LoadedTree tree, Voice voice)
    : m_request(std::move(request)), m_tree(std::move(tree)), m_voice(std::move(voice))
{
    const bool isStorage = m_request.folder.endsWith("/storage-generation"_L1);
    m_builder = m_tree.configuration->builder(
        isStorage ? config::BuilderClass::Storage : config::BuilderClass::Instance, m_request.builder);
    m_runtime = m_builder ? aws::runtimeOf(*m_tree.configuration, *m_builder) : nullptr;
}

Result<RunRequest> BuilderRoot::runRequest() const
{
    if (!m_runtime)
        return failure(
            u"stateless.root"_s,
            say("%1 is not the working copy of an AWS builder named '%2'. Generate the project again.")
                .arg(m_request.folder, m_request.builder));
    const KnownResources known = knownResources(m_tree.meta, m_request.builder);
    RunRequest request;
    request.estate = m_request.estate;
    request.root = m_request.folder;
    request.tool = m_request.tool;
    request.environment = m_tree.target == runs::Target::Cloud
                              ? runs::withDeclaredKeys(tools::toolEnvironment(), *m_runtime)
                              : tools::toolEnvironment();
    request.planArguments = m_request.arguments;
    request.known = known.seeds;
    request.policy.moves = known.moves;
    request.policy.declaredUntagged = Policy::Taken::Report;
    if (!m_request.importedState.isEmpty() && QFile::exists(m_request.importedState))
        request.state = runs::contentsOf(m_request.importedState);
    return request;
}

Result<Planned> BuilderRoot::discover(Result<RunRequest> request)
{
    if (!request)
        return std::unexpected(request.error());
    return m_run.emplace(std::move(*request), m_voice).plan();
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
                     QJsonObject json = QJsonDocument::fromJson(outputs).object();
                     json.insert(outputsRunKey, currentRun());
                     return QJsonDocument(json).toJson();
                 }));
}

Result<void> BuilderRoot::plan()
{
    const Result<Planned> planned = discover(runRequest());
    if (!planned)
        return std::unexpected(planned.error());
    for (const AdoptionCandidate &candidate : planned->foreign.candidates) {
        if (candidate.blocks)
            return failure(u"stateless.unowned"_s,
                           say("%1: %2 already exists and does not belong to this project. Use another name.")
                               .arg(candidate.address, candidate.id));
    }
    for (const QString &note : planned->notes)
        m_voice.say(note);
    for (const PlannedChange &change : planned->changes)
        m_voice.say((QStringList{change.verb + u' ' + change.address} + change.details).join(u"\n    "_s));
    if (!m_request.importedState.isEmpty() && !planned->onlyMarks())
        return failure(u"stateless.migration"_s,
                       say("A move to stateless mode may only add ownership tags. Revert the other changes, "
                           "or apply them with the old backend first."));
    const SavedPlan saved = m_run->savedPlan();
    return write(terraform::statelessStateFile, saved.state)
        .and_then([&] { return write(QLatin1StringView(markersFile), saved.markers); })
        .and_then([&] { return write(pendingFile, saved.pending); })
        .and_then([&] {
            return planned->hasChanges() ? Result<void>()
                                         : writeOutputs(gate::planMember(saved.plan, "tfstate"));
        })
        .and_then([&] { return write(u"tfplan"_s, saved.plan); });
}

QString BuilderRoot::leaseStore() const
{
    const auto *backend = dynamic_cast<const model::StatelessBackend *>(
        terraform::bindWorkspace(*m_tree.configuration, *m_builder, m_runtime).backend);
    if (!backend || backend->leaseStore.isEmpty() || m_tree.target == runs::Target::Sandbox)
        return {};
    return RecordStore::locate(backend->leaseStore, m_tree.configuration->root);
}

Result<void> BuilderRoot::apply()
{
    const Result<RunRequest> request = runRequest();
    const Result<PendingApply> pending =
        PendingApply::decode(runs::contentsOf(m_request.folder + u'/' + pendingFile));
    if (!request || !pending)
        return std::unexpected(request ? pending.error() : request.error());
    const ProviderPlace provider{superSafeName(m_request.builder), m_runtime->region,
                                 m_runtime->credentials.profileName};
    Tool &tool = m_tool.emplace(request->tool, request->environment, request->root);

    std::optional<Lease> lease;
    if (!leaseStore().isEmpty()) {
        const auto lost = [this] {
            m_voice.say(say("The lease on this estate could not be renewed. Stopping."));
            QMetaObject::invokeMethod(this, &BuilderRoot::stop, Qt::QueuedConnection);
        };
        Result<void> acquired =
            RecordStore::open(leaseStore(), provider, request->environment, request->discoveryAttempts())
                .and_then([&](const std::shared_ptr<RecordStore> &store) {
                    return lease.emplace(store, request->estate).acquire(lost);
                });
        if (!acquired)
            return acquired;
    }
    const Result<Scratch> exclusive = aside([&] {
        return Scratch::make(
            request->estate,
            [this] { m_voice.say(say("Waiting for another run of this estate on this computer")); },
            m_stop.get_token());
    });
    if (!exclusive)
        return std::unexpected(exclusive.error());
    Result<CloudReader> reader = aside([&] {
        return CloudReader::open({provider}, request->environment, request->discoveryAttempts(),
                                 m_stop.get_token());
    });
    if (!reader)
        return std::unexpected(reader.error());
    if (Result<void> unchanged = aside([&] { return pending->checkUnchanged(*reader); }); !unchanged)
        return unchanged;

    if (!tool.run(QStringList{u"apply"_s, u"-input=false"_s, u"-backup=-"_s} + m_request.arguments +
                      QStringList{u"tfplan"_s},
                  m_voice.output)
             .ok())
        return failure(u"stateless.tool"_s, say("The apply failed. Fix the cause and run it again; it "
                                                "continues with the resources that were created."));
    QDir(m_request.folder).remove(pendingFile);
    return aside([&] { return pending->finish(*reader, m_voice.say, m_stop.get_token()); }).and_then([this] {
        return writeOutputs(runs::contentsOf(m_request.folder + u'/' + terraform::statelessStateFile));
    });
}

Result<void> BuilderRoot::refreshOutputs()
{
    const QJsonDocument outputs =
        QJsonDocument::fromJson(runs::contentsOf(m_request.folder + u'/' + terraform::statelessOutputsFile));
    if (!currentRun().isEmpty() && outputs[outputsRunKey] == currentRun())
        return {};
    // The outputs of a plan with changes describe the future.
    return discover(runRequest().transform(keepingEverything)).and_then([this](const Planned &planned) {
        return writeOutputs(planned.hasChanges() ? m_run->exportState()
                                                 : gate::planMember(m_run->savedPlan().plan, "tfstate"));
    });
}

Result<void> BuilderRoot::exportState()
{
    return discover(runRequest()).and_then([this](const Planned &planned) -> Result<void> {
        if (!planned.onlyMarks())
            return failure(u"stateless.migration"_s,
                           say("The configuration has changes that are not applied. Revert them, or apply "
                               "them in stateless mode first."));
        return write(terraform::statelessStateFile, m_run->exportState());
    });
}

void BuilderRoot::stop()
{
    m_stop.request_stop();
    if (m_run)
        m_run->stop();
    if (m_tool)
        m_tool->stop();
}

} // namespace csis::stateless
