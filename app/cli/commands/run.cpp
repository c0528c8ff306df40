// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"
#include "app/cli/console.h"
#include "app/cli/problemtext.h"
#include "app/cli/runconsole.h"
#include "app/cli/rundriver.h"
#include "core/config/runtimes.h"
#include "workers/cloud/accounts.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"

#include <QDateTime>
#include <QFileInfo>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr int usage = 2;

enum class RunKind { Generate, Plan, Apply, Run, BuildAll };

struct RunArguments {
    RunKind kind = RunKind::Run;
    QStringList lifecycles;
    QStringList only;
    QStringList forceBake;
    QStringList migrateState;
    QStringList allowChange;
    QStringList restoreAccess;
    QStringList releaseLock;
    QStringList adopt;
    QStringList discard;
    QStringList onlyBuilders;
    QString onlyRuntime;
    QString applyRuntime;
    QString events;
    QString until;
    QString out;
    QString approved;
    int allowRemovals = 0;
    int lockTimeoutSeconds = runs::RunRequest().lockTimeoutSeconds;
    bool dryRun = true;
    bool all = false;
    bool apply = true;
    bool ask = false;
    bool yes = false;
    bool commit = false;
    bool stateQuery = kind != RunKind::Generate;
    bool noTool = false;
    bool move = false;
    bool noMove = false;
    bool upgradeProviders = false;
    bool planAll = false;
    bool noWait = false;
    bool noReadinessCheck = false;
    bool sync = false;
    bool redeploy = false;
    bool restoreVolumes = false;
    bool speculative = false;
    bool detailedExit = false;
    bool allowUnscopedBakes = false;
};

QStringList deployingLifecycles()
{
    return {u"storage"_s, u"instance-image"_s};
}

Result<QList<lifecycle::Lifecycle>> lifecycles(const RunArguments &arguments)
{
    const bool everything = arguments.all || arguments.kind == RunKind::BuildAll
        || arguments.lifecycles.contains(u"all"_s, Qt::CaseInsensitive) || (arguments.kind == RunKind::Generate && arguments.lifecycles.isEmpty());
    QList<lifecycle::Lifecycle> chosen;
    for (const QString &name : arguments.lifecycles) {
        if (name.compare("all"_L1, Qt::CaseInsensitive) == 0)
            continue;
        const Result<lifecycle::Lifecycle> one = lifecycle::lifecycleByName(name);
        if (!one)
            return std::unexpected(one.error());
        chosen.append(*one);
    }
    if (!everything && chosen.isEmpty()) {
        return failure(u"run.nothing"_s, u"No lifecycles selected; pass names or --all (identity, storage, base-image, "
                                         "instance-image, release, retention)."_s);
    }
    QList<lifecycle::Lifecycle> ordered;
    for (const lifecycle::Lifecycle one : lifecycle::allLifecycles()) {
        if (everything || chosen.contains(one))
            ordered.append(one);
    }
    return ordered;
}

// What cannot be asked for, whatever the tree says.
QString contradiction(const RunArguments &arguments)
{
    if (arguments.dryRun && !arguments.migrateState.isEmpty())
        return u"--migrate-state moves state and needs --no-dry-run: a dry run never moves state"_s;
    if (arguments.dryRun && arguments.ask)
        return tr("--ask needs --no-dry-run: a dry run applies nothing");
    if (arguments.dryRun && !arguments.until.isEmpty())
        return tr("--until gate needs --no-dry-run: a dry run plans nothing");
    if (arguments.ask && !arguments.until.isEmpty())
        return tr("--ask and --until gate cannot be combined: --until gate applies nothing");
    if (arguments.dryRun && (arguments.sync || !arguments.out.isEmpty() || !arguments.approved.isEmpty()))
        return tr("--sync, --out and --approved have no meaning in a dry run, which plans nothing");
    if (arguments.dryRun && arguments.detailedExit)
        return tr("--detailed-exitcode and --dry-run cannot be combined: a dry run plans nothing");
    if (arguments.dryRun && arguments.speculative)
        return tr("--speculative and --dry-run cannot be combined: a dry run plans nothing and writes the generated files");
    if (arguments.noTool && !arguments.dryRun && arguments.kind != RunKind::Generate)
        return tr("--no-tool is for generate and dry runs: planning requires OpenTofu or Terraform");
    if (!arguments.migrateState.isEmpty() && (!arguments.apply || !arguments.until.isEmpty()))
        return tr("--migrate-state needs the apply step and cannot be combined with options that skip it");
    return {};
}

events::RunMode modeOf(const RunArguments &arguments, const GlobalOptions &global)
{
    using enum events::RunMode;
    if (!arguments.until.isEmpty())
        return arguments.speculative ? Speculate : Plan;
    if (arguments.apply && arguments.kind != RunKind::Generate)
        return global.dryRun ? PreviewCommands : arguments.dryRun ? ListCommands : Apply;
    return global.dryRun ? PreviewFiles : arguments.dryRun ? Generate : Prepare;
}

// The root that a builder's name or alias means; empty when there is none.
QString rootName(const config::Configuration &configuration, const QString &name)
{
    using enum config::BuilderClass;
    for (const config::BuilderClass kind : {Storage, Instance, Group, User, Image}) {
        if (const model::Builder *builder = configuration.builder(kind, name))
            return builder->name;
    }
    return {};
}

// What names something that the tree does not declare.
QString unknownName(const RunArguments &arguments, const config::Configuration &configuration)
{
    const std::pair<QString, QString> named[] = {{u"--only-runtime"_s, arguments.onlyRuntime}, {u"--apply-runtime"_s, arguments.applyRuntime}};
    for (const auto &[option, runtime] : named) {
        if (!runtime.isEmpty() && !configuration.builder(config::BuilderClass::Runtime, runtime))
            return u"%1: unknown runtime '%2'"_s.arg(option, runtime);
    }
    for (const QString &root : arguments.migrateState) {
        if (rootName(configuration, root).isEmpty())
            return tr("--migrate-state: no builder is called '%1'; pass the name of a storage or instance builder").arg(root);
    }
    for (const QString &builder : arguments.onlyBuilders) {
        if (rootName(configuration, builder).isEmpty())
            return tr("--only-builder: no builder is called '%1'; pass the name of a storage or instance builder").arg(builder);
    }
    QStringList unknown;
    for (const QString &only : arguments.only) {
        const QString image = only.section(u'@', 0, 0);
        if (image != "none"_L1 && !configuration.image(image))
            unknown.append(image);
    }
    if (unknown.isEmpty())
        return {};
    return u"--only names unknown image(s): %1; known: %2"_s.arg(unknown.join(u", "_s), configuration.names(u"images"_s).join(u", "_s));
}

QString canonicalRuntime(const config::Configuration &configuration, const QString &name)
{
    const model::Builder *builder = name.isEmpty() ? nullptr : configuration.builder(config::BuilderClass::Runtime, name);
    return builder ? builder->name : name;
}

// Says how long the sessions last that the run will use. False when one is over or cannot be read: every step would fail on it.
bool sessionsLast(const config::Configuration &configuration, bool isVerbose)
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const QList<live::SessionState> sessions = cloud::sessionsOf(config::awsRuntimes(configuration), QProcessEnvironment::systemEnvironment(), now);
    for (const live::SessionState &one : sessions) {
        if (isVerbose || one.kind != live::SessionState::Kind::NotJudged)
            complain(live::sessionLine(one, now, configuration.settings.config.expectedRunMinutes));
    }
    const QString expired = live::expiredSentence(sessions);
    if (!expired.isEmpty())
        complain(expired);
    return expired.isEmpty() && std::ranges::find(sessions, live::SessionState::Kind::Unreadable, &live::SessionState::kind) == sessions.end();
}

// The file of an earlier plan must not pass for that of a plan which is blocked.
Result<void> prepareReviewFiles(const RunArguments &arguments, runs::RunRequest &request)
{
    const auto read = [](const QString &path) { return files::DiskFiles().read(QFileInfo(path).absoluteFilePath()).and_then(gate::ReviewedPlans::decode); };
    if (!arguments.out.isEmpty()) {
        request.reviewFile = QFileInfo(arguments.out).absoluteFilePath();
        if (QFileInfo(request.reviewFile).size() > 0 && !(read(request.reviewFile) && QFile::remove(request.reviewFile)))
            return failure(u"run.out"_s, tr("--out: %1 exists and is not a plan file that can be replaced; choose another name").arg(arguments.out));
    }
    if (arguments.approved.isEmpty())
        return {};
    return read(arguments.approved).transform([&](const gate::ReviewedPlans &plans) { request.approved = plans; }).transform_error([&](const Error &error) {
        return Error{error.id, tr("--approved %1: %2").arg(arguments.approved, error.message)};
    });
}

// An apply with a wider scope, or without these confirmations, would not make the plan that was shown.
QStringList applyArguments(const RunArguments &arguments, const GlobalOptions &global)
{
    QStringList words{u"apply"_s};
    if (arguments.lifecycles != deployingLifecycles())
        words += arguments.lifecycles;
    const auto add = [&words](const QString &option, const QStringList &values) {
        for (const QString &value : values) {
            if (!value.isEmpty())
                words += {option, value};
        }
    };
    add(u"--undeclare"_s, global.undeclare);
    add(u"--only-builder"_s, arguments.onlyBuilders);
    add(u"--only-runtime"_s, {arguments.onlyRuntime});
    add(u"--apply-runtime"_s, {arguments.applyRuntime});
    add(u"--allow-change"_s, arguments.allowChange);
    add(u"--allow-removals"_s, {arguments.allowRemovals > 0 ? QString::number(arguments.allowRemovals) : QString()});
    add(u"--restore-access"_s, arguments.restoreAccess);
    add(u"--adopt"_s, arguments.adopt);
    add(u"--discard"_s, arguments.discard);
    add(u"--approved"_s, {arguments.out});
    for (const auto &[flag, isSet] : {std::pair(u"--move"_s, arguments.move), {u"--no-move"_s, arguments.noMove}, {u"--redeploy"_s, arguments.redeploy},
                                      {u"--restore-volumes"_s, arguments.restoreVolumes}, {u"--no-state-query"_s, !arguments.stateQuery},
                                      {u"--no-readiness-check"_s, arguments.noReadinessCheck}}) {
        if (isSet)
            words.append(flag);
    }
    return words;
}

int executeRun(const RunArguments &arguments, const GlobalOptions &global)
{
    // With --detailed-exitcode, a script takes 2 for changes.
    const int refused = arguments.detailedExit ? 1 : usage;
    const auto refuse = [refused](const QString &text) {
        complain(text);
        return refused;
    };
    const Clock::Instant started = files::SystemClock().now();
    runs::RunRequest request;
    request.root = treeRoot(global);
    request.lifecycles = *lifecycles(arguments); // checked by RunCommand::validate
    request.namesBaseImage = arguments.lifecycles.contains(u"base-image"_s, Qt::CaseInsensitive);
    request.mode = modeOf(arguments, global);
    request.approval = arguments.ask ? events::Approval::Ask : events::Approval::Unattended;
    request.mustApply = arguments.kind == RunKind::Apply && request.applies();
    request.noTool = arguments.noTool;
    request.stateQuery = arguments.stateQuery;
    request.target = global.target;
    request.commit = arguments.commit && request.target == runs::Target::Cloud;
    request.renames = arguments.move ? runs::Renames::Confirmed : arguments.noMove ? runs::Renames::Denied : runs::Renames::Undecided;
    request.allowRemovals = arguments.allowRemovals;
    request.lockTimeoutSeconds = arguments.lockTimeoutSeconds;
    request.upgradeProviders = arguments.upgradeProviders;
    request.plansEverything = arguments.planAll;
    request.waitsForReports = !arguments.noWait;
    request.skipsReadiness = arguments.noReadinessCheck;
    request.sync = arguments.sync;
    request.restoredUsers = arguments.restoreAccess;
    request.restoresVolumes = arguments.restoreVolumes;
    request.releasedLocks = arguments.releaseLock;
    request.adopted = arguments.adopt;
    request.discarded = arguments.discard;
    request.redeploy = arguments.redeploy;
    request.asksForNames = arguments.ask && arguments.events != u"-";
    if (const Result<void> prepared = prepareReviewFiles(arguments, request); !prepared)
        return refuse(prepared.error().message);
    if (request.target == runs::Target::Sandbox && (arguments.commit || !arguments.migrateState.isEmpty()))
        complain(tr("--commit and --migrate-state have no effect on the sandbox, which keeps its files and states under .csis"));
    request.only = arguments.only;
    request.overlays = overlayPaths(global);
    request.undeclare = global.undeclare;
    for (const QString &text : arguments.allowChange) {
        const Result<gate::GuardSanction> sanction = gate::allowedChange(text);
        if (!sanction)
            return refuse(sanction.error().message);
        request.allowedChanges.append(*sanction);
    }

    Result<runs::LoadedTree> tree = runs::loadTree({request.root, request.overlays, request.undeclare}, started);
    if (!tree) {
        complain(u"Error reading config file : "_s + tree.error().message);
        return 1;
    }
    if (lacksIdentity(tree->diagnostics))
        return refused;
    if (!tree->configuration || (!tree->loads && tree->configuration->settings.id.isEmpty())) {
        printProblems(tree->diagnostics, request.root, !global.verbose);
        complain(u"Error reading config file : "_s + (tree->diagnostics.isEmpty() ? request.root : tree->diagnostics.first().message));
        return 1;
    }
    if (const QString text = unknownName(arguments, *tree->configuration); !text.isEmpty())
        return refuse(text);
    if (request.target == runs::Target::Cloud) {
        for (const QString &root : arguments.migrateState)
            request.migrateState.append(rootName(*tree->configuration, root));
    }
    for (const QString &builder : arguments.onlyBuilders)
        request.onlyBuilders.append(rootName(*tree->configuration, builder));
    request.onlyRuntime = canonicalRuntime(*tree->configuration, arguments.onlyRuntime);
    request.applyRuntime = canonicalRuntime(*tree->configuration, arguments.applyRuntime);

    if (request.plans() && request.target == runs::Target::Cloud && !sessionsLast(*tree->configuration, global.verbose))
        return 1;

    RunConsole console;
    if (!console.open(arguments.events))
        return refused;
    RunDriver driver(console, global, {.isPlanOrApply = arguments.kind == RunKind::Plan || arguments.kind == RunKind::Apply,
                                       .printsSummary = arguments.kind == RunKind::Run || arguments.kind == RunKind::BuildAll,
                                       .hasDetailedExit = arguments.detailedExit, .applyArguments = applyArguments(arguments, global)});
    return driver.run(request, std::move(*tree), started);
}

class RunCommand : public Command
{
public:
    explicit RunCommand(RunKind kind) : m_arguments{kind} {}

    CommandInfo info() const override
    {
        const auto describe = [](const char *name, const char *summary, CommandGroup group, const char *example) {
            return CommandInfo(name, summary, group, DryRun::supported(tr("Writes the generated files, but plans, applies and records nothing.")),
                               {Globals::Project | Globals::Json | Globals::Verbose}, example);
        };
        using enum CommandGroup;
        switch (m_arguments.kind) {
        case RunKind::Generate:
            return describe("generate", "Write the OpenTofu files without planning or applying", Scripts, "generate storage --no-tool");
        case RunKind::Plan:
            return describe("plan", "Show what an apply would change, and whether the gate allows it", Main, "plan storage --target sandbox");
        case RunKind::Apply: return describe("apply", "Plan, ask for approval, and apply", Main, "apply --target sandbox");
        case RunKind::BuildAll: return describe("build-all", "Same as run --all --apply --no-commit", Scripts, "");
        case RunKind::Run: break;
        }
        return describe("run", "Generate lifecycles and, with --no-dry-run, plan and apply them", Scripts,
                        "run storage --no-dry-run --until gate --events -");
    }

    void declare(OptionSet &options) override
    {
        RunArguments &a = m_arguments;
        if (a.kind == RunKind::BuildAll)
            return;
        QStringList names{u"all"_s};
        for (const lifecycle::Lifecycle one : lifecycle::allLifecycles())
            names.append(lifecycle::lifecycleName(one));
        if (isPlanOrApply())
            options.list("lifecycles", a.lifecycles, "storage, instance-image, identity, release or retention (default: the first two)").suggest(deployingLifecycles());
        else
            options.list("lifecycles", a.lifecycles, "identity, storage, base-image, instance-image, release, retention or all").suggest(names);
        if (a.kind != RunKind::Generate)
            options.flag("--state-query,!--no-state-query", a.stateQuery, "Check for drift first (default)");
        options.text("--only-runtime", a.onlyRuntime, "Limit the run to this runtime").takesRuntime();
        options.list("--only-builder", a.onlyBuilders, "Limit the run to the root module of this builder").takesName({u"storage_builders"_s, u"instance_builders"_s});
        options.text("--apply-runtime", a.applyRuntime, "Allow this runtime's root modules to be applied in this run").takesRuntime();
        options.text("--events", a.events, eventsHelp).takesFile();
        options.flag("--move", a.move, "Treat an entry that replaced another as a rename");
        options.flag("--no-move", a.noMove, "Treat it as a removal and an addition").excludes("--move");
        options.number("--allow-removals", a.allowRemovals, "Confirm the removal of exactly this many entries", 0, 1000000);
        options.list("--restore-access", a.restoreAccess, "Confirm that this user, location or policy gets revoked access back").takesUser();
        options.flag("--upgrade-providers", a.upgradeProviders, "Use the newest allowed providers and update the lock files");
        if (!isPlanOrApply()) {
            options.flag("--all", a.all, "Select every lifecycle");
            options.list("--only", a.only, "Generate the Packer files of these images only, or of none").takesName({u"images"_s});
            options.list("--force-bake", a.forceBake, "Has no effect: use bake --force").takesName({u"images"_s});
            options.flag("--allow-unscoped-bakes", a.allowUnscopedBakes, "Has no effect: only the bake command bakes");
            options.flag("--no-tool", a.noTool, "Skip OpenTofu's fmt, init and validate in generate and dry runs");
        }
        if (a.kind == RunKind::Generate)
            return;
        if (a.kind != RunKind::Plan)
            options.flag("--no-wait", a.noWait, "Do not wait for the reports of new instances");
        options.flag("--no-readiness-check", a.noReadinessCheck, "Neither check nor change the account's roles, routes and budget, and skip the zone and quotas");
        options.list("--allow-change", a.allowChange, "ADDRESS=RULE: allow a change that this gate rule blocks");
        options.number("--lock-timeout", a.lockTimeoutSeconds, "Seconds to wait for another run's state lock (default: 120)", 0, 86400);
        options.flag("--redeploy", a.redeploy, "Create the resources again after `destroy`");
        options.flag("--restore-volumes", a.restoreVolumes, "Restore every deleted volume that is declared from its final snapshot");
        options.list("--release-lock", a.releaseLock, "Release the state lock with this ID, which a killed run left");
        options.list("--adopt", a.adopt, "Keep the instance with this ID, which a killed apply left, or use the estate with this name");
        options.list("--discard", a.discard, "Replace the instance or volume with this ID, which a killed apply left, or delete it if it has no entry");
        options.flag("--sync", a.sync, "First update meta-state, as `state sync` does");
        if (a.kind == RunKind::Plan) {
            options.flag("--detailed-exitcode", a.detailedExit, "Exit with code 2 if an apply would change something, and with 1 for an error in the project");
            options.text("--out", a.out, "Write an approval file for `apply --approved`").takesFile();
            options.flag("--speculative", a.speculative, "Plan in a temporary copy: take no lock, write no project file, and skip the drift check")
                .excludes("--out")
                .excludes("--release-lock")
                .excludes("--sync");
            return;
        }
        options.flag("--plan-all", a.planAll, "Plan and refresh every root module, even if it has no change and no drift");
        options.flag("--commit,!--no-commit", a.commit, "Commit the generated files and meta-state");
        options.list("--migrate-state", a.migrateState, "Move this root module's state to its new backend").takesRoot();
        if (a.kind == RunKind::Apply) {
            options.flag("--yes", a.yes, "Apply without asking; the gate still runs");
            options.text("--approved", a.approved, "Apply without asking, but only plans that match this file from `plan --out`").takesFile();
            return;
        }
        options.flag("--apply,!--no-apply", a.apply, "Plan and apply after generating (default)");
        options.text("--until", a.until, "Stop after the gate", OptionSet::Presence::Optional, {u"gate"_s});
        options.flag("--ask", a.ask, "Ask before each changed root module is applied");
    }

    QString validate(const GlobalOptions &global) const override
    {
        const RunArguments arguments = withDefaults(global);
        if (const auto chosen = lifecycles(arguments); !chosen)
            return chosen.error().message;
        if (!arguments.forceBake.isEmpty())
            complain(tr("--force-bake has no effect: a run does not bake; use `bake --force`"));
        if (arguments.allowUnscopedBakes)
            complain(tr("--allow-unscoped-bakes has no effect: a run does not bake; use `bake`"));
        return contradiction(arguments);
    }

    int execute(const GlobalOptions &global) override
    {
        return executeRun(withDefaults(global), global);
    }

private:
    bool isPlanOrApply() const { return m_arguments.kind == RunKind::Plan || m_arguments.kind == RunKind::Apply; }

    // Expresses `plan` and `apply` in the options of `run`.
    RunArguments withDefaults(const GlobalOptions &global) const
    {
        RunArguments arguments = m_arguments;
        arguments.dryRun = isPlanOrApply() ? global.dryRun : !global.noDryRun;
        if (arguments.kind == RunKind::Apply)
            arguments.ask = !arguments.yes && arguments.approved.isEmpty() && !arguments.dryRun;
        if (arguments.kind == RunKind::Plan && !arguments.dryRun)
            arguments.until = u"gate"_s;
        if (isPlanOrApply() && arguments.lifecycles.isEmpty())
            arguments.lifecycles = deployingLifecycles();
        return arguments;
    }

    RunArguments m_arguments;
};

const RegisterCommand<RunCommand> registerGenerate(RunKind::Generate);
const RegisterCommand<RunCommand> registerPlan(RunKind::Plan);
const RegisterCommand<RunCommand> registerApply(RunKind::Apply);
const RegisterCommand<RunCommand> registerRun(RunKind::Run);
const RegisterCommand<RunCommand> registerBuildAll(RunKind::BuildAll);

} // namespace
} // namespace csis::cli
