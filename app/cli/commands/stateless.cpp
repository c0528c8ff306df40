// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/run.h"

#include "app/cli/command.h"
#include "app/cli/commands/commands.h"
#include "app/cli/console.h"
#include "core/gate/explain.h"
#include "workers/files/atomic.h"
#include "workers/files/largefile.h"
#include "workers/files/system.h"
#include "workers/process/signals.h"
#include "workers/runs/answers.h"
#include "workers/runs/events.h"
#include "workers/runs/gatereport.h"
#include "workers/runs/target.h"
#include "workers/stateless/workspace.h"
#include "workers/tools/providers.h"

#include <QDir>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr int exitFailed = 1;
constexpr int exitChanges = 2;
constexpr int exitRefused = 3;

struct StatelessOptions {
    QString action;
    QStringList operands;
    QString estate;
    QString tool = u"tofu"_s;
    QString target;
    QStringList variables;
    QStringList variableFiles;
    QStringList allowDestroy;
    QStringList allowDestroyFrom;
    QStringList allowChange;
    QStringList adopt;
    QStringList foreign;
    QString undeclared = u"delete"_s;
    QString approvalOut;
    QString approved;
    QString outputs;
    QString records;
    int parallelism = 10;
    int attempts = 4;
    bool lease = false;
    bool strict = false;
    bool allServices = false;
    bool yes = false;
    bool detailedExit = false;
    bool json = false;
};

int giveUp(const Error &error)
{
    complain(u"stateless: "_s + error.message);
    return exitFailed;
}

QString statelessTool(const QString &asked, const QProcessEnvironment &environment)
{
    return asked == "tofu"_L1 && !process::resolveProgram(asked, environment) ? u"terraform"_s : asked;
}

// The cloud as it is, or the sandbox of a tree.
Result<QProcessEnvironment> statelessEnvironment(const Arguments &arguments)
{
    if (arguments.target != "sandbox"_L1)
        return tools::toolEnvironment();
    const QString root = treeRoot(arguments);
    const Result<runs::LoadedTree> tree = runs::loadTree({root, overlayPaths(arguments), arguments.undeclare, runs::Target::Sandbox}, files::SystemClock().now());
    // After `sandbox env`, the environment points to the sandbox from any directory.
    if ((!tree || !tree->loads) && runs::defaultTarget() == runs::Target::Sandbox && qEnvironmentVariable("AWS_ENDPOINT_URL").startsWith("http://127.0.0.1:"_L1))
        return tools::toolEnvironment();
    if (!tree || !tree->loads)
        return failure(u"sandbox.tree"_s, tree ? tr("The configuration has errors. Run `validate` to see them.") : tree.error().message);
    const Result<runs::TargetEnvironment> target = runs::prepareTarget(root, runs::Target::Sandbox, *tree, true);
    if (!target)
        return std::unexpected(target.error());
    complain(target->description);
    return target->environment;
}

Result<stateless::RunRequest> statelessRequest(const StatelessOptions &arguments, const QString &root)
{
    stateless::RunRequest request;
    request.root = absolutePath(root);
    request.estate = arguments.estate;
    if (arguments.lease && arguments.records.isEmpty())
        return failure(u"stateless.usage"_s, tr("--lease requires --records, because the lease is kept in the record store"));
    request.records = arguments.records.isEmpty() || arguments.records.contains("://"_L1) ? arguments.records : absolutePath(arguments.records);
    request.takesLease = arguments.lease && arguments.action != "plan"_L1;
    request.strict = arguments.strict;
    request.allServices = arguments.allServices;
    request.parallelism = arguments.parallelism;
    request.attempts = arguments.attempts;
    request.policy.foreign = arguments.foreign;
    for (const QString &entry : arguments.adopt) {
        if (const qsizetype equals = entry.indexOf(u'=', entry.lastIndexOf(u']') + 1); equals > 0)
            request.policy.adoptIds.insert(entry.first(equals), entry.sliced(equals + 1));
        else
            request.policy.adopt.append(entry);
    }
    const Result<stateless::Policy::Undeclared> undeclared = stateless::undeclaredPolicy(arguments.undeclared);
    if (!undeclared)
        return std::unexpected(undeclared.error());
    request.policy.undeclaredTagged = *undeclared;
    for (const QString &variable : arguments.variables) {
        if (!variable.contains(u'='))
            return failure(u"stateless.variable"_s, tr("--var '%1' must have the form NAME=VALUE").arg(variable));
        request.variables.insert(variable.section(u'=', 0, 0), variable.section(u'=', 1));
    }
    for (const QString &file : arguments.variableFiles)
        request.valueFiles.append(absolutePath(file));
    request.whitelist.allowed = arguments.allowDestroy;
    for (const QString &file : arguments.allowDestroyFrom) {
        const std::optional<QByteArray> bytes = files::readLargeFile(file);
        if (!bytes)
            return failure(u"stateless.file"_s, tr("Cannot read %1").arg(file));
        request.whitelist.declared += gate::readSanctionFile(*bytes);
    }
    for (const QString &text : arguments.allowChange) {
        const Result<gate::GuardSanction> sanction = gate::allowedChange(text);
        if (!sanction)
            return std::unexpected(sanction.error());
        request.allowedChanges.append(*sanction);
    }
    return request;
}

QString signOf(const QString &verb)
{
    static const QMap<QString, QString> signs{{u"create"_s, u"+"_s}, {u"update"_s, u"~"_s}, {u"replace"_s, u"-/+"_s}, {u"destroy"_s, u"-"_s}};
    return signs.value(verb, u"."_s);
}

bool isRealChange(const stateless::PlannedChange &change)
{
    return change.verb != "no-op"_L1;
}

// What goes while one of its type comes was perhaps only given another name.
QString renamedTo(const gate::Change &gone, const gate::Plan &plan)
{
    QStringList made;
    for (const gate::Change &change : plan.changes) {
        if (change.action == gate::PlanAction::Create && change.type == gone.type)
            made.append(change.address);
    }
    return gone.action == gate::PlanAction::Delete && made.size() == 1 ? made.first() : QString();
}

void showPlanned(const stateless::Planned &planned)
{
    for (const QString &note : planned.notes)
        complain(note);
    for (const stateless::PlannedChange &change : planned.changes) {
        printLine(u"%1 %2%3"_s.arg(signOf(change.verb).rightJustified(3), change.address, change.id.isEmpty() ? QString() : u" ("_s + change.id + u')'));
        for (const QString &detail : change.details)
            printLine(u"      "_s + detail);
    }
    const gate::Plan &plan = planned.verdict.plan;
    const bool isUnchanged = std::ranges::none_of(planned.changes, isRealChange);
    if (isUnchanged && !planned.kept.isEmpty())
        printLine(tr("Nothing to apply, but estate %1 has resources that are not in the configuration (%2 kept).").arg(planned.estate).arg(planned.kept.size()));
    else if (isUnchanged && !planned.isComplete)
        printLine(tr("Nothing to apply, but estate %1 could not be fully checked for removed resources.").arg(planned.estate));
    else if (isUnchanged)
        printLine(tr("No changes: estate %1 matches the configuration (%2 resources).").arg(planned.estate).arg(planned.known));
    else
        printLine(tr("Estate %1: %2 to create, %3 to change, %4 to replace, %5 to destroy.")
                      .arg(planned.estate).arg(plan.creates).arg(plan.updates).arg(plan.replaces).arg(plan.destroys));
    for (const QString &line : planned.verdict.errors)
        complain(line);
    for (const gate::Change &change : plan.changes) {
        if (change.sanction != gate::Sanction::Refused)
            continue;
        complain(tr("To destroy it, pass --allow-destroy '%1'.").arg(change.address));
        if (change.address.startsWith(change.type + u'.' + QLatin1StringView(stateless::undeclaredName) + u'['))
            complain(tr("If someone else manages it, pass --foreign '%1'.").arg(change.address));
        else if (const QString renamed = renamedTo(change, plan); !renamed.isEmpty())
            complain(tr("If you renamed it, run: stateless mv '%1' '%2'").arg(change.address, renamed));
    }
}

void printPlanned(const stateless::Planned &planned, bool applied)
{
    QJsonArray list;
    for (const stateless::PlannedChange &change : planned.changes)
        list.append(change.json);
    printJson(QJsonObject{{u"estate"_s, planned.estate},
                          {u"known"_s, planned.known},
                          {u"changes"_s, list},
                          {u"notes"_s, QJsonArray::fromStringList(planned.notes)},
                          {u"kept"_s, QJsonArray::fromStringList(planned.kept)},
                          {u"complete"_s, planned.isComplete},
                          {u"gate"_s, runs::gateReport(planned.verdict)},
                          {u"applied"_s, applied}});
}

// What was approved and what would happen now, where they differ.
Result<QStringList> strayed(const QString &approved, const stateless::Planned &planned)
{
    const std::optional<QByteArray> bytes = files::readLargeFile(approved);
    if (!bytes)
        return failure(u"stateless.file"_s, tr("Cannot read %1").arg(approved));
    const Result<gate::PlanTerms> terms = gate::decodeTerms(*bytes);
    if (!terms)
        return std::unexpected(terms.error());
    return gate::fingerprintOf(*terms) == gate::fingerprintOf(planned.terms) ? QStringList() : gate::differences(*terms, planned.terms);
}

bool answersYes(const process::StopSignals &signals, const QString &question)
{
    complain(question);
    runs::AnswerReader answers(STDIN_FILENO);
    QObject::connect(&signals, &process::StopSignals::arrived, &answers, &runs::AnswerReader::cancel);
    const std::optional<QByteArray> line = answers.line();
    return line && line->trimmed() == "yes";
}

// What a command is about beside the root.
Result<void> addSubject(const StatelessOptions &arguments, stateless::RunRequest &request)
{
    if (arguments.action == "mv"_L1) {
        const std::pair<QString, QString> move{arguments.operands.value(0), arguments.operands.value(1)};
        if (move.first.isEmpty() || move.second.isEmpty())
            return failure(u"stateless.usage"_s, tr("mv needs the old and the new address"));
        request.policy.moves.append(move);
    } else if (arguments.action == "export-state"_L1) {
        if (arguments.operands.isEmpty() || QFileInfo::exists(absolutePath(arguments.operands.first())))
            return failure(u"stateless.usage"_s, tr("export-state requires the name of a file that does not exist yet"));
        // Otherwise the first ordinary apply would destroy them, without the gate.
        request.policy.undeclaredTagged = stateless::Policy::Undeclared::Keep;
    } else if (arguments.action == "import-state"_L1) {
        request.state = files::readLargeFile(arguments.operands.value(0));
        if (!request.state)
            return failure(u"stateless.file"_s, tr("Cannot read %1").arg(arguments.operands.value(0, tr("the state file"))));
    }
    return {};
}

int exportState(stateless::Run &run, const stateless::Planned &planned, const StatelessOptions &arguments)
{
    for (const QString &note : planned.notes)
        complain(note);
    const QString file = absolutePath(arguments.operands.first());
    const auto written = run.exportState().and_then([&](const QByteArray &state) { return files::replaceFile(file, state, {.root = {}, .mode = 0600}); });
    if (!written)
        return giveUp(written.error());
    if (arguments.json)
        printJson(QJsonObject{{u"estate"_s, planned.estate}, {u"known"_s, planned.known}, {u"state"_s, file}});
    else
        printLine(tr("Exported %1 resources to %2. Load it with `tofu state push`; the next apply removes the ownership tags.").arg(planned.known).arg(file));
    return 0;
}

int planOrApply(const StatelessOptions &arguments, const Arguments &global)
{
    const qsizetype subjects = arguments.action == "mv"_L1 ? 2 : arguments.action.endsWith("-state"_L1) ? 1 : 0;
    Result<stateless::RunRequest> request = statelessRequest(arguments, arguments.operands.value(subjects, u"."_s));
    if (!request)
        return giveUp(request.error());
    if (const auto added = addSubject(arguments, *request); !added)
        return giveUp(added.error());
    const Result<QProcessEnvironment> environment = statelessEnvironment(global);
    if (!environment)
        return giveUp(environment.error());
    // A sandbox run must not overwrite the records of the real estate.
    if (global.target == "sandbox"_L1 && QFileInfo(request->records).isDir()) {
        request->records += u"/.sandbox"_s;
        QDir().mkpath(request->records);
    }
    request->environment = *environment;
    request->tool = statelessTool(arguments.tool, *environment);
    stateless::Run run(*request, {complain, complainRaw, [](const Diagnostic &finding) { complain(formatDiagnostic(finding)); }});
    process::StopSignals signals;
    QObject::connect(&signals, &process::StopSignals::arrived, &run, &stateless::Run::stop);
    const Result<stateless::Planned> planned = run.plan();
    if (!planned)
        return giveUp(planned.error());
    if (arguments.action == "export-state"_L1)
        return exportState(run, *planned, arguments);
    const bool applies = arguments.action != "plan"_L1;
    const bool hasChanges = std::ranges::any_of(planned->changes, isRealChange);
    if (!arguments.json)
        showPlanned(*planned);
    const auto ended = [&](int code, bool applied = false) {
        if (arguments.json)
            printPlanned(*planned, applied);
        return code;
    };
    if (!arguments.approvalOut.isEmpty()) {
        const auto written = files::replaceFile(absolutePath(arguments.approvalOut), gate::encodeTerms(planned->terms), {.root = {}, .mode = 0600});
        if (!written)
            return giveUp(written.error());
    }
    if (!planned->verdict.passed())
        return ended(exitRefused);
    if (!applies)
        return ended(arguments.detailedExit && hasChanges ? exitChanges : 0);
    if (subjects > 0 && !planned->onlyMarks()) {
        complain(tr("%1 may only change ownership tags, but this plan does more. Apply or revert the other changes first.").arg(arguments.action));
        return ended(exitRefused);
    }
    if (!arguments.approved.isEmpty()) {
        const Result<QStringList> differences = strayed(absolutePath(arguments.approved), *planned);
        if (!differences)
            return giveUp(differences.error());
        if (!differences->isEmpty()) {
            complain(tr("The plan differs from the approved plan:"));
            for (const QString &line : *differences)
                complain(u"  "_s + line);
            return ended(exitRefused);
        }
    }
    if (!hasChanges && arguments.action == "mv"_L1 && !planned->movesRecords) {
        complain(tr("stateless: no resource is tagged as %1").arg(arguments.operands.value(0)));
        return ended(exitFailed);
    }
    // Outputs and records are made by an apply, though nothing else is.
    if (!hasChanges && arguments.outputs.isEmpty() && arguments.records.isEmpty())
        return ended(0);
    if (hasChanges && arguments.approved.isEmpty() && !arguments.yes && !answersYes(signals, tr("Apply these changes? Enter 'yes' to continue.")))
        return ended(exitRefused);
    if (const auto applied = run.apply(); !applied) {
        giveUp(applied.error());
        return ended(exitFailed);
    }
    if (!arguments.outputs.isEmpty()) {
        const Result<QByteArray> outputs = run.outputs();
        const auto written = outputs ? files::replaceFile(absolutePath(arguments.outputs), *outputs, {.root = {}, .mode = 0600}) : std::unexpected(outputs.error());
        if (!written) {
            giveUp(written.error());
            return ended(exitFailed, hasChanges);
        }
    }
    return ended(0, hasChanges);
}

// What the source alone shows: no credentials, no tool.
int checkSource(const StatelessOptions &arguments)
{
    const Result<stateless::Survey> found = statelessRequest(arguments, arguments.operands.value(0, u"."_s)).and_then([](const stateless::RunRequest &request) {
        return stateless::survey(request.root, request.variables, request.valueFiles, QProcessEnvironment::systemEnvironment(),
                                 {!request.records.isEmpty(), request.strict}, true);
    });
    if (!found)
        return giveUp(found.error());
    const auto listed = [&arguments](const QList<Diagnostic> &diagnostics) {
        QJsonArray list;
        for (const Diagnostic &one : diagnostics) {
            list.append(runs::diagnosticJson(one));
            if (!arguments.json)
                complain(formatDiagnostic(one));
        }
        return list;
    };
    const QJsonArray findings = listed(found->inspection.findings);
    if (!arguments.json && !found->inspection.undecided.isEmpty())
        complain(tr("Undecided:"));
    const QJsonArray undecided = listed(found->inspection.undecided);
    const bool sound = !hasErrors(found->inspection.findings);
    if (arguments.json)
        printJson(QJsonObject{{u"sound"_s, sound}, {u"modules"_s, found->source.modules.size()}, {u"findings"_s, findings}, {u"undecided"_s, undecided}});
    else if (sound && !undecided.isEmpty())
        printLine(tr("No errors, %1 undecided. Run `stateless plan` to decide.").arg(undecided.size()));
    else
        printLine(sound ? tr("This root module can run in stateless mode.") : tr("This root module cannot run in stateless mode."));
    return sound && (undecided.isEmpty() || !arguments.strict) ? 0 : exitFailed;
}

class StatelessCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"stateless", "Plan and apply a root module without a state file, discovering resources by tag", CommandGroup::Resources,
                "cs-image-system stateless check roots/network\ncs-image-system stateless apply roots/network --estate network"};
    }

    void declare(OptionSet &options) override
    {
        using enum OptionSet::Presence;
        options.text("action", m_options.action, "plan, apply, check, mv, import-state or export-state", Required,
                     {u"plan"_s, u"apply"_s, u"check"_s, u"mv"_s, u"import-state"_s, u"export-state"_s});
        options.list("operands", m_options.operands, "[ROOT] (default: the current directory); mv: OLD NEW [ROOT]; import-state, export-state: FILE [ROOT]");
        options.text("--estate", m_options.estate, "The name in the ownership tags of this root module's resources");
        options.text("--tofu", m_options.tool, "The program to run (default: tofu, else terraform)");
        options.list("--var", m_options.variables, "NAME=VALUE: set an input variable");
        options.list("--var-file", m_options.variableFiles, "Read input variables from this file");
        options.list("--allow-destroy", m_options.allowDestroy, "Allow this address, and everything below it, to be destroyed");
        options.list("--allow-destroy-from", m_options.allowDestroyFrom, "Read such addresses from this file, one per line");
        options.list("--allow-change", m_options.allowChange, "ADDRESS=RULE: allow a change that this gate rule blocks");
        options.list("--adopt", m_options.adopt, "ADDRESS[=ID]: adopt an existing resource that has no ownership tags");
        options.list("--foreign", m_options.foreign, "Ignore an undeclared rule, route or policy (address) or an unreadable resource (ID)");
        options.text("--undeclared", m_options.undeclared, "Delete or keep resources that are no longer in the configuration", Optional, {u"delete"_s, u"keep"_s});
        options.text("--out", m_options.approvalOut, "plan: write an approval file for `apply --approved`");
        options.text("--approved", m_options.approved, "apply: proceed only if the plan matches this approval file");
        options.text("--outputs", m_options.outputs, "apply: write the outputs to this file, for terraform_remote_state");
        options.text("--records", m_options.records, "Use a record store: a directory or s3://BUCKET/PREFIX");
        options.flag("--lease", m_options.lease, "Take a lease in the record store, so that only one apply runs at a time");
        options.flag("--strict", m_options.strict, "Treat untested types, undecided checks and incomplete discovery as errors");
        options.flag("--all-services", m_options.allServices, "Look for removed resources in every supported service, without the tag index");
        options.number("--attempts", m_options.attempts, "How often to try each discovery request (default: 4)", 1, 20);
        options.number("--parallelism", m_options.parallelism, "apply: how many resources to change at once (default: 10)", 1, 256);
        options.flag("--yes", m_options.yes, "Apply without asking; the gate still runs");
        options.flag("--detailed-exitcode", m_options.detailedExit, "plan: exit with code 2 if there are changes");
        options.text("--target", m_options.target, "The AWS account (cloud), or the sandbox of the project in --root-dir", Optional, {u"sandbox"_s, u"cloud"_s});
    }

    int execute(const Arguments &global) override
    {
        const QString catalog = qEnvironmentVariable("CSIS_STATELESS_CATALOG");
        if (!catalog.isEmpty() && !csis::stateless::useCatalog(files::readLargeFile(catalog).value_or(QByteArray())))
            return giveUp({u"stateless.file"_s, tr("CSIS_STATELESS_CATALOG: %1 is not a type catalog").arg(catalog)});
        m_options.json = global.json;
        Arguments project = global;
        if (!m_options.target.isEmpty())
            project.target = m_options.target;
        return m_options.action == "check"_L1 ? checkSource(m_options) : planOrApply(m_options, project);
    }

private:
    StatelessOptions m_options;
};

const RegisterCommand<StatelessCommand> statelessCommand;

} // namespace
} // namespace csis::cli
