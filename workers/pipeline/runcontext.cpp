// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/runcontext.h"

#include "core/aws/accountsettings.h"
#include "core/aws/addresses.h"
#include "core/aws/stockimage.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/projectuuid.h"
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
#include "workers/runs/accountcheck.h"
#include "workers/runs/firstkeys.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QElapsedTimer>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// Only this program's own requests can find the AMI of a stock image.
bool needsFirstImage(const RunContext &run, const QString &runtime)
{
    return !run.request.isShutdown && run.tree.meta.lineage.isEmpty() &&
           std::ranges::any_of(run.emitted->instances, [&](const model::Instance &instance) {
               const model::Image *image = run.emitted->image(instance.image);
               return run.covers(instance.ref()) && image && aws::stockImageOf(*run.emitted, *image, runtime);
           });
}

} // namespace

lifecycle::RunOptions RunContext::options() const
{
    lifecycle::RunOptions options;
    options.lifecycles = request.lifecycles;
    options.runId = summary.runId;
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
    options.leftovers = leftovers;
    options.proofs = proofs;
    return options;
}

StageResult RunContext::blockOrWarn(const lifecycle::Block &why)
{
    if (!request.isReadOnly)
        return block(why);
    warn(Notice::WouldBlock, why.message, {.advice = why.advice});
    return StageResult::Done;
}

bool RunContext::covers(const model::ItemRef &item) const
{
    if (request.bootstrap)
        return item == aws::accountItem(*emitted, request.onlyRuntime);
    return item.kind == aws::accountsKind ||
           request.lifecycles.contains(item.kind == aws::storagesKind ? lifecycle::Lifecycle::Storage
                                                                      : lifecycle::Lifecycle::InstanceImage);
}

GitHistory RunContext::history() const
{
    return GitHistory({request.project(), stopSource.get_token()},
                      request.isDryRun() ? GitHistory::Fetching::Never : GitHistory::Fetching::IfNeeded);
}

Result<cloud::AwsClient> RunContext::clientOf(const model::AwsRuntime &runtime) const
{
    return cloud::clientOf(runtime, target.environment, {}, stopSource.get_token());
}

void RunContext::amend(const std::function<void(config::Configuration &)> &change)
{
    const auto changed = [&](const config::Configuration &original) {
        auto copy = std::make_shared<config::Configuration>(original);
        change(*copy);
        copy->buildIndex();
        return copy;
    };
    const auto copy = changed(*tree.configuration);
    if (copy->sealed)
        copy->sealed = changed(*copy->sealed);
    tree.configuration = copy;
    emitted = configurationForTarget(tree);
}

lifecycle::Summary::Part &RunContext::part(const QString &lifecycle)
{
    const auto found = std::ranges::find(summary.lifecycles, lifecycle, &lifecycle::Summary::Part::lifecycle);
    return found != summary.lifecycles.end() ? *found
                                             : summary.lifecycles.emplaceBack(lifecycle, u"not-run"_s);
}

RootInputs RunContext::inputsOf(const lifecycle::Root &root) const
{
    return {*this, tree, *emitted, root, target.environment};
}

process::Command RunContext::commandOf(const lifecycle::Root &root, const lifecycle::Step &step) const
{
    process::Command command = stepCommand(step, path(root.folder), target.environment);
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
            emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, root.runtime))
        command.environment = cloud::environmentFor(*runtime, command.environment);
    if (const QString name = u"TF_ENCRYPTION"_s;
        command.environment.contains(name) && !terraform::estateAt(root.location).isEmpty())
        command.environment.insert(
            name, QString::fromUtf8(stateless::withoutEncryption(command.environment.value(name).toUtf8())));
    return command;
}

Result<QString> RunContext::workingCopy(const lifecycle::Root &root) const
{
    const bool writesState = request.plans() && !request.isSpeculative() && !request.isReadOnly;
    return files::materialize(path(root.folder), request.root, emitted->settings.generationDirectory)
        .and_then([&](const QString &copy) {
            return (writesState ? files::protectLocalStates(copy) : Result<void>()).transform([&] {
                return copy;
            });
        });
}

Result<void> RunContext::checkAccount(const QString &runtime, const QStringList &roots)
{
    const auto *declared = emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime);
    if (!declared)
        return {};
    const Result<QString> account = verifyAccount(tree, *declared, roots, process::aside([&] {
                                                      return cloud::askIdentity(*declared, target.environment,
                                                                                {}, stopSource.get_token());
                                                  }));
    if (stopped())
        return failure(u"run.stopped"_s, tr("stopped"));
    const QString planned = accounts.value(runtime);
    if (!account && (account.error().id == "account.wrong"_L1 || !planned.isEmpty()))
        return std::unexpected(account.error());
    if (account && !planned.isEmpty() && *account != planned)
        return failureWith(
            u"account.wrong"_s,
            {tr("You were signed in to another AWS account when the plan was made."), {Remedies::review()}});
    if (!account && !accounts.contains(runtime)) {
        const Remedy signIn = Remedies::signIn(declared->credentials.profileName);
        warn(Notice::AccountUnconfirmed,
             tr("The AWS account could not be confirmed: %1").arg(account.error().message) +
                 byReader(u'\n' + tr("To sign in, run `%1`. Without an account, add --target sandbox.")
                                      .arg(mention(signIn))),
             {.arguments = {{u"cause"_s, account.error().message}}, .advice = {{}, {signIn}}});
        // Otherwise the provider may still find credentials that this program cannot, such as an instance
        // role.
        if (lacksCredentials(account.error()) && needsFirstImage(*this, runtime))
            return failureWith(account.error().id,
                               tr("You are not signed in to AWS, so nothing was planned."), {{}, {signIn}});
    }
    accounts.insert(runtime, account.value_or(QString()));
    return {};
}

Result<void> RunContext::reload(const QMap<QString, QByteArray> &edited)
{
    return loadTree({request.root, request.overlays, request.undeclare, request.target, edited},
                    files::SystemClock().now())
        .transform([this](const LoadedTree &loaded) {
            tree = loaded;
            emitted = configurationForTarget(tree);
        });
}

Result<void> RunContext::assumeFirstKeys(const QString &account)
{
    const bool mayCreateBucket = !request.skipsReadiness && !request.isSpeculative();
    return process::aside([&] { return withFirstKeys(tree, account, mayCreateBucket); })
        .and_then([this](const QByteArray &text) -> Result<void> {
            if (text == tree.texts.value(model::singleFile))
                return {};
            textsOnDisk = tree.texts;
            return reload({{model::singleFile, text}});
        });
}

Result<void> RunContext::saveFirstKeys()
{
    if (!textsOnDisk)
        return {};
    LoadedTree onDisk = tree;
    onDisk.texts = *textsOnDisk;
    const QByteArray text = tree.texts.value(model::singleFile);
    QStringList added;
    for (const QByteArray &line : text.split('\n')) {
        if (!onDisk.texts.value(model::singleFile).split('\n').contains(line))
            added.append(u'`' + QString::fromUtf8(line.trimmed()) + u'`');
    }
    return saveFiles(onDisk, {{model::singleFile, text}}, {}).transform([&] {
        textsOnDisk.reset();
        note(Notice::AccountIdAdded,
             tr("This apply has added %1 to csis.yaml.").arg(added.join(u", "_s)) +
                 byReader(u' ' + tr("Commit that.")),
             {.arguments = {{u"digest"_s, tree.configuration->digest}}});
    });
}

// Whatever gets the UUID as a tag must stay this project's, even if the run is killed.
Result<void> RunContext::saveUuid()
{
    if (plannedTerms.uuid.isEmpty() || tree.meta.files.value(meta::file::applied).has(lifecycle::uuidKey))
        return {};
    return changeRecord(meta::file::applied, [this] {
        yaml::Record file = tree.meta.files.value(meta::file::applied);
        file.set(lifecycle::uuidKey, plannedTerms.uuid);
        return yaml::writeRecord(file);
    });
}

Diagnostic RunContext::locatedOnDisk(Diagnostic problem) const
{
    if (!textsOnDisk || problem.where.file != model::singleFile)
        return problem;
    const QByteArray stored = textsOnDisk->value(model::singleFile);
    const QByteArray assumed = tree.texts.value(model::singleFile);
    const qsizetype insertion = std::ranges::mismatch(stored, assumed).in1 - stored.begin();
    for (Position *position : {&problem.where.range.begin, &problem.where.range.end}) {
        if (position->line > assumed.first(insertion).count('\n')) {
            position->line -= int(assumed.count('\n') - stored.count('\n'));
            position->offset -= assumed.size() - stored.size();
        }
    }
    return problem;
}

Result<void> RunContext::checkUnedited(const QString &subject) const
{
    LoadedTree onDisk = tree;
    onDisk.texts = textsOnDisk.value_or(tree.texts);
    return runs::checkUnedited(onDisk, request.overlays, subject);
}

Result<void> RunContext::confirmApproval(const lifecycle::Root &root,
                                         const std::function<Result<void>()> &check)
{
    return checkUnedited(root.name)
        .and_then([&] { return checkAccount(root.runtime, {root.name}); })
        .and_then([&] { return check ? check() : Result<void>(); })
        .and_then([this] { return saveFirstKeys(); })
        .and_then([this] { return saveUuid(); })
        .transform([&] {
            if (afterApproval)
                afterApproval(root);
        });
}

// Only a stop that arrives during the wait ends it. After an earlier one, what was applied must still be
// recorded.
Result<RecordStore> RunContext::takeRecords() const
{
    constexpr int turn = 100;
    const int stops = stopsAsked;
    QElapsedTimer clock;
    clock.start();
    for (;;) {
        const qint64 left = request.recordsTimeoutMs - clock.elapsed();
        Result<RecordStore> store =
            RecordStore::take(request.root, request.target, int(std::clamp<qint64>(left, 0, turn)));
        if (store || store.error().id != "lock.timeout"_L1 || left <= turn)
            return store;
        QCoreApplication::processEvents();
        if (stopsAsked > stops)
            return store;
    }
}

Result<void> RunContext::reloadRecords()
{
    const meta::Read records = readRecords(request.root, tree.configuration, request.target);
    for (const Diagnostic &diagnostic : records.diagnostics) {
        if (diagnostic.severity == Severity::Error)
            return failure(diagnostic.id, diagnostic.message);
    }
    tree.meta = records.state;
    if (request.keepsMetaState()) {
        tree.meta = lifecycle::withDeclaredMoves(*emitted, tree.meta);
        if (request.renames == Renames::Confirmed)
            tree.meta = lifecycle::afterMoves(
                tree.meta, lifecycle::reviewIntent(*emitted, tree.meta, options()).likelyMoves);
    }
    return {};
}

Result<void> RunContext::changeRecord(const QString &file, const std::function<QByteArray()> &contents)
{
    const Result<RecordStore> store = takeRecords();
    return store.and_then([this](const RecordStore &) { return reloadRecords(); })
        .and_then([&] { return writeRecords(*store, {{file, contents()}}); })
        .and_then([this] { return reloadRecords(); });
}

Result<void> RunContext::writeRecords(const RecordStore &store, const QMap<QString, QByteArray> &files) const
{
    Result<void> all;
    for (const auto &[name, bytes] : files.asKeyValueRange()) {
        const RecordStore::Written written = store.write(name, bytes);
        if (!written.refused.isEmpty() && all)
            all = failure(u"records.refused"_s, written.refused);
        if (written.changed && !request.isSpeculative()) {
            events.send(events::RecordWritten{
                targetPath(request.target, written.file),
                written.before.isEmpty() ? QString() : sha256Hex(written.before), sha256Hex(bytes)});
        }
    }
    return all;
}

} // namespace csis::runs
