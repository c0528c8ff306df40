// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/checkout.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/lifecycle/moves.h"
#include "core/model/singlefile.h"
#include "core/stateless/stamping.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/toolsignin.h"
#include "workers/files/localstate.h"
#include "workers/files/materialize.h"
#include "workers/files/system.h"
#include "workers/process/aside.h"
#include "workers/project/projectedits.h"
#include "workers/runs/firstkeys.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/tools/variables.h"

#include <QElapsedTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {

Checkout::Checkout(RunSession &runSession, RunRequest runRequest, LoadedTree tree, Clock::Instant started)
    : session(runSession), request(std::move(runRequest)), m_tree(std::move(tree)),
      m_emitted(configurationForTarget(m_tree)), m_evidence(m_tree, history())
{
    session.id = runId(started);
    session.opened = m_tree.configuration->opened;
}

Result<void> Checkout::start(events::RunKind kind)
{
    return RunFolder::make(request.root, session.id).transform([&](RunFolder folder) {
        session.start(std::move(folder), {.kind = kind,
                                          .lifecycles = request.lifecycleNames(),
                                          .options = request,
                                          .target = {targetName(request.target)},
                                          .tree = request.project(),
                                          .digest = m_tree.configuration->digest});
    });
}

Result<QString> Checkout::connect()
{
    return prepareTarget(request.root, request.target, m_tree, request.plans())
        .transform([this](const TargetEnvironment &target) {
            m_environment = target.environment;
            m_environment.insert(QString(runVariable), session.id);
            if (request.isSpeculative())
                m_environment.insert(speculativeVariable, u"1"_s);
            return target.description;
        });
}

lifecycle::RunOptions Checkout::requestedOptions() const
{
    lifecycle::RunOptions options;
    options.lifecycles = request.lifecycles;
    options.runId = session.id;
    options.dryRun = request.isDryRun();
    options.commit = request.commit;
    options.only = request.only;
    options.onlyRuntime = request.onlyRuntime;
    options.applyRuntime = request.applyRuntime;
    options.onlyBuilders = request.onlyBuilders;
    options.overlays = request.overlays;
    options.undeclared = request.undeclare;
    options.migrateState = request.migrateState;
    options.allowedChanges = request.allowedChanges;
    options.noMove = request.renames == Renames::Denied;
    options.allowRemovals = request.allowRemovals;
    options.redeploy = request.redeploy;
    options.restoredUsers = request.restoredUsers;
    options.proofs.emplace();
    return options;
}

StageResult Checkout::blockOrWarn(const lifecycle::Block &why) const
{
    if (!request.isReadOnly)
        return session.block(why);
    session.warn(Notice::WouldBlock, why.message, {.advice = why.advice});
    return StageResult::Done;
}

GitHistory Checkout::history() const
{
    return GitHistory({request.project(), session.stopSource.get_token()},
                      request.isDryRun() ? GitHistory::Fetching::Never : GitHistory::Fetching::IfNeeded);
}

Result<cloud::AwsClient> Checkout::clientOf(const model::AwsRuntime &runtime) const
{
    return cloud::clientOf(runtime, m_environment, {}, session.stopSource.get_token());
}

void Checkout::amend(const std::function<void(config::Configuration &)> &change)
{
    const auto changed = [&](const config::Configuration &original) {
        auto copy = std::make_shared<config::Configuration>(original);
        change(*copy);
        copy->buildIndex();
        return copy;
    };
    const auto copy = changed(*m_tree.configuration);
    if (copy->sealed)
        copy->sealed = changed(*copy->sealed);
    m_tree.configuration = copy;
    m_emitted = configurationForTarget(m_tree);
}

RootInputs Checkout::inputsOf(const lifecycle::Root &root) const
{
    return {session, m_tree, *m_emitted, root, m_environment};
}

process::Command Checkout::commandOf(const lifecycle::Root &root, const lifecycle::Step &step) const
{
    process::Command command = stepCommand(step, path(root.folder), m_environment);
    if (step.kind == lifecycle::StepKind::Init && request.upgradeProviders)
        command.arguments.append(u"-upgrade"_s);
    // The last value of an option counts, so a timeout in the user's environment or executable wins.
    if (step.kind == lifecycle::StepKind::Plan || step.kind == lifecycle::StepKind::Apply) {
        const QString name =
            step.kind == lifecycle::StepKind::Plan ? u"TF_CLI_ARGS_plan"_s : u"TF_CLI_ARGS_apply"_s;
        command.environment.insert(name, u"-lock-timeout=%1s "_s.arg(request.lockTimeoutSeconds) +
                                             command.environment.value(name));
    }
    if (const auto *runtime =
            m_emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime))
        command.environment = cloud::environmentFor(*runtime, command.environment);
    if (const QString name = u"TF_ENCRYPTION"_s;
        command.environment.contains(name) && !terraform::estateAt(root.location).isEmpty())
        command.environment.insert(
            name, QString::fromUtf8(stateless::withoutEncryption(command.environment.value(name).toUtf8())));
    return command;
}

Result<QString> Checkout::workingCopy(const lifecycle::Root &root) const
{
    const bool writesState = request.plans() && !request.isSpeculative() && !request.isReadOnly;
    return files::materialize(path(root.folder), request.root, m_emitted->settings.generationDirectory)
        .and_then([&](const QString &copy) {
            return (writesState ? files::protectLocalStates(copy) : Result<void>()).transform([&] {
                return copy;
            });
        });
}

Result<void> Checkout::reload(const QMap<QString, QByteArray> &edited)
{
    return loadTree({request.root, request.overlays, request.undeclare, request.target, edited},
                    files::SystemClock().now())
        .transform([this](const LoadedTree &loaded) {
            m_tree = loaded;
            m_emitted = configurationForTarget(m_tree);
        });
}

Result<void> Checkout::assumeFirstKeys(const QString &account)
{
    const bool mayCreateBucket = !request.skipsReadiness && !request.isSpeculative();
    return process::aside([&] { return withFirstKeys(m_tree, account, mayCreateBucket); })
        .and_then([this](const QByteArray &text) -> Result<void> {
            if (text == m_tree.texts.value(model::singleFile))
                return {};
            m_textsOnDisk = m_tree.texts;
            return reload({{model::singleFile, text}});
        });
}

Result<void> Checkout::saveFirstKeys()
{
    if (!m_textsOnDisk)
        return {};
    LoadedTree onDisk = m_tree;
    onDisk.texts = *m_textsOnDisk;
    const QByteArray text = m_tree.texts.value(model::singleFile);
    QStringList added;
    for (const QByteArray &line : text.split('\n')) {
        if (!onDisk.texts.value(model::singleFile).split('\n').contains(line))
            added.append(u'`' + QString::fromUtf8(line.trimmed()) + u'`');
    }
    return saveFiles(onDisk, {{model::singleFile, text}}, {}).transform([&] {
        m_textsOnDisk.reset();
        session.note(Notice::AccountIdAdded,
                     tr("This apply has added %1 to csis.yaml.").arg(added.join(u", "_s)) +
                         byReader(u' ' + tr("Commit that.")),
                     {.arguments = {{u"digest"_s, m_tree.configuration->digest}}});
    });
}

Diagnostic Checkout::locatedOnDisk(Diagnostic problem) const
{
    if (!m_textsOnDisk || problem.where.file != model::singleFile)
        return problem;
    const QByteArray stored = m_textsOnDisk->value(model::singleFile);
    const QByteArray assumed = m_tree.texts.value(model::singleFile);
    const qsizetype insertion = std::ranges::mismatch(stored, assumed).in1 - stored.begin();
    for (Position *position : {&problem.where.range.begin, &problem.where.range.end}) {
        if (position->line > assumed.first(insertion).count('\n')) {
            position->line -= int(assumed.count('\n') - stored.count('\n'));
            position->offset -= assumed.size() - stored.size();
        }
    }
    return problem;
}

Result<void> Checkout::checkUnedited(const QString &subject) const
{
    LoadedTree onDisk = m_tree;
    onDisk.texts = m_textsOnDisk.value_or(m_tree.texts);
    return runs::checkUnedited(onDisk, request.overlays, subject);
}

// Only a stop that arrives during the wait ends it. After an earlier one, what was applied must still be
// recorded.
Result<RecordStore> Checkout::takeRecords() const
{
    constexpr int turn = 100;
    const int stops = session.stopsAsked;
    QElapsedTimer clock;
    clock.start();
    for (;;) {
        const qint64 left = request.recordsTimeoutMs - clock.elapsed();
        Result<RecordStore> store =
            RecordStore::take(request.root, request.target, int(std::clamp<qint64>(left, 0, turn)));
        if (store || store.error().id != "lock.timeout"_L1 || left <= turn)
            return store;
        QCoreApplication::processEvents();
        if (session.stopsAsked > stops)
            return store;
    }
}

Result<void> Checkout::reloadRecords()
{
    const meta::Read records = readRecords(request.root, m_tree.configuration, request.target);
    for (const Diagnostic &diagnostic : records.diagnostics) {
        if (diagnostic.severity == Severity::Error)
            return failure(diagnostic.id, diagnostic.message);
    }
    m_tree.meta = records.state;
    if (request.keepsMetaState()) {
        m_tree.meta = lifecycle::withDeclaredMoves(*m_emitted, m_tree.meta);
        if (request.renames == Renames::Confirmed)
            m_tree.meta = lifecycle::afterMoves(
                m_tree.meta,
                lifecycle::reviewIntent(*m_emitted, m_tree.meta, requestedOptions()).likelyMoves);
    }
    return {};
}

Result<void> Checkout::changeRecord(const QString &file, const std::function<QByteArray()> &contents)
{
    const Result<RecordStore> store = takeRecords();
    return store.and_then([this](const RecordStore &) { return reloadRecords(); })
        .and_then([&] { return writeRecords(*store, {{file, contents()}}); })
        .and_then([this] { return reloadRecords(); });
}

Result<void> Checkout::writeRecords(const RecordStore &store, const QMap<QString, QByteArray> &files) const
{
    Result<void> all;
    for (const auto &[name, bytes] : files.asKeyValueRange()) {
        const RecordStore::Written written = store.write(name, bytes);
        if (!written.refused.isEmpty() && all)
            all = failure(u"records.refused"_s, written.refused);
        if (written.changed && !request.isSpeculative()) {
            session.events.send(events::RecordWritten{
                targetPath(request.target, written.file),
                written.before.isEmpty() ? QString() : sha256Hex(written.before), sha256Hex(bytes)});
        }
    }
    return all;
}

} // namespace csis::runs
