// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// The only unit that includes CLI11: it takes seconds to compile.
#include "app/cli/arguments.h"

#include "app/cli/helpgroups.h"
#include "core/lifecycle/emit.h"
#include "core/model/registry.h"
#include "workers/runs/targetkind.h"

#include <CLI/CLI.hpp>

#include <cstring>
#include <list>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// CLI11 writes into std::string; these carry the values over once parsing is done.
class Binder
{
public:
    CLI::Option *text(CLI::App *app, const std::string &name, QString &value, const std::string &help)
    {
        std::string &slot = m_texts.emplace_back(value.toStdString());
        CLI::Option *option = app->add_option(name, slot, help);
        m_carry.push_back([&slot, &value, option] {
            if (option->count() > 0)
                value = QString::fromStdString(slot);
        });
        return option;
    }

    // Takes one value each time it is given, so that it never swallows what stands behind.
    CLI::Option *list(CLI::App *app, const std::string &name, QStringList &values, const std::string &help)
    {
        std::vector<std::string> &slot = m_lists.emplace_back();
        CLI::Option *option = app->add_option(name, slot, help);
        m_carry.push_back([&slot, &values] {
            for (const std::string &one : slot)
                values.append(QString::fromStdString(one));
        });
        return name.front() == '-' ? option->allow_extra_args(false) : option;
    }

    void carry() const
    {
        for (const auto &one : m_carry)
            one();
    }

private:
    std::list<std::string> m_texts;
    std::list<std::vector<std::string>> m_lists;
    std::vector<std::function<void()>> m_carry;
};

class CommandOptions : public OptionSet
{
public:
    CommandOptions(CLI::App *app, Binder &bind) : m_app(app), m_bind(bind) {}

    void flag(const char *name, bool &value, const char *help) override { m_app->add_flag(name, value, std::string(help)); }
    void list(const char *name, QStringList &values, const char *help) override { m_bind.list(m_app, name, values, help); }
    void number(const char *name, int &value, const char *help, int minimum, int maximum) override
    {
        m_app->add_option(name, value, help)->check(CLI::Range(minimum, maximum));
    }
    void text(const char *name, QString &value, const char *help, Presence presence, const QStringList &choices) override
    {
        CLI::Option *option = m_bind.text(m_app, name, value, help)->required(presence == Presence::Required);
        std::vector<std::string> allowed;
        for (const QString &choice : choices)
            allowed.push_back(choice.toStdString());
        if (!allowed.empty())
            option->check(CLI::IsMember(allowed));
    }

private:
    CLI::App *m_app;
    Binder &m_bind;
};

/// Lists the groups in a fixed order. CLI11 would order them by their first command.
class GroupedHelp : public CLI::Formatter
{
public:
    std::string make_subcommands(const CLI::App *app, CLI::AppFormatMode /*mode*/) const override
    {
        std::string text;
        for (const char *heading : groupHeadings) {
            text.append("\n").append(heading).append(":\n");
            for (const CLI::App *sub : app->get_subcommands([heading](const CLI::App *one) { return one->get_group() == heading; }))
                text += make_subcommand(sub);
        }
        return text;
    }
};

void addBuiltInHelp(CLI::App *sub)
{
    sub->group(groupHeading(CommandGroup::Scripts));
    for (const CommandHelp &help : builtInHelp) {
        if (sub->get_name() == help.name)
            sub->group(groupHeading(help.group))->footer(std::string("Examples:\ncs-image-system ") + help.name + ' ' + help.example);
    }
}

void addCommands(CLI::App &app, Arguments &a, Binder &bind)
{
    for (const CommandFactory &create : commandFactories()) {
        const std::shared_ptr<Command> command = create();
        const CommandInfo info = command->info();
        CLI::App *sub = app.add_subcommand(info.name, info.summary)->fallthrough()->group(groupHeading(info.group));
        if (*info.examples != '\0')
            sub->footer(std::string("Examples:\n") + info.examples);
        CommandOptions options(sub, bind);
        command->declare(options);
        sub->callback([&a, command] { a.command = command; });
    }
}

void addRunOptions(CLI::App *app, Arguments &a, Binder &bind, Verb verb)
{
    const bool isShort = verb == Verb::Plan || verb == Verb::Apply;
    bind.list(app, "lifecycles", a.lifecycles, isShort ? "storage or instance-image (default: both)" : "identity, storage, base-image, instance-image, release, retention or all");
    app->add_flag("--state-query,!--no-state-query", a.stateQuery, "Check for drift first (default)");
    bind.text(app, "--only-runtime", a.onlyRuntime, "Limit the run to this runtime");
    bind.text(app, "--apply-runtime", a.applyRuntime, "Allow this runtime's root modules to be applied in this run");
    bind.text(app, "--events", a.events, "Write JSON events, one per line, to this file or to standard output (-)");
    bind.text(app, "--target", a.target, "The AWS account (cloud) or the local emulator (sandbox)")->check(CLI::IsMember({"sandbox", "cloud"}));
    CLI::Option *move = app->add_flag("--move", a.move, "Treat an entry that replaced another as a rename");
    app->add_flag("--no-move", a.noMove, "Treat it as a removal and an addition")->excludes(move);
    app->add_option("--allow-removals", a.allowRemovals, "Confirm the removal of exactly this many entries")->check(CLI::Range(0, 1000000));
    app->add_flag("--upgrade-providers", a.upgradeProviders, "Use the newest allowed providers and update the lock files");
    if (!isShort) {
        app->add_flag("--all", a.all, "Select every lifecycle");
        bind.list(app, "--only", a.only, "Generate the Packer files of these images only, or of none");
        bind.list(app, "--force-bake", a.forceBake, "Has no effect: images are baked elsewhere");
        app->add_flag("--allow-unscoped-bakes", a.allowUnscopedBakes, "Has no effect: images are baked elsewhere");
        app->add_flag("--no-tool", a.noTool, "Skip OpenTofu's fmt, init and validate in generate and dry runs");
    }
    if (verb == Verb::Generate)
        return;
    bind.list(app, "--allow-change", a.allowChange, "ADDRESS=RULE: allow a change that this gate rule blocks");
    if (verb == Verb::Plan)
        return;
    app->add_flag("--commit,!--no-commit", a.commit, "Commit the generated files and meta-state");
    bind.list(app, "--migrate-state", a.migrateState, "Move this root module's state to its new backend");
    if (verb == Verb::Apply) {
        app->add_flag("--yes", a.yes, "Apply without asking; the gate still runs");
        return;
    }
    app->add_flag("--apply,!--no-apply", a.apply, "Plan and apply after generating (default)");
    bind.text(app, "--until", a.until, "Stop after the gate")->check(CLI::IsMember({"gate"}));
    app->add_flag("--ask", a.ask, "Ask before each changed root module is applied");
}

void addGatePlan(CLI::App *app, Arguments &a, Binder &bind)
{
    bind.text(app, "plan_json", a.planJson, "A file containing the output of `show -json`");
    bind.text(app, "--planfile", a.planFile, "A saved plan file");
    bind.text(app, "--tofu", a.tool, "The OpenTofu or Terraform executable (default: tofu)");
    bind.list(app, "--allow-destroy", a.allowDestroy, "Allow this address, and everything under it, to be destroyed");
    bind.list(app, "--allow-destroy-from", a.allowDestroyFrom, "Read the allowed addresses from this file, one per line");
    bind.list(app, "--require-unmounted", a.requireUnmounted, "INSTANCE:STORAGE: require a receipt for this unmount");
    bind.text(app, "--guards", a.guards, "The root module's guards.json; also checks for data loss, exposure and lost state");
    app->add_flag("--explain", a.explain, "Explain how to resolve each blocked change");
    bind.text(app, "--report", a.report, "Write the gate result to this file as JSON");
    bind.text(app, "--plan-json", a.savePlanJson, "Save the plan's JSON to this file, readable only by you");
}

void addApplyCheck(CLI::App *app, Arguments &a, Binder &bind)
{
    bind.text(app, "--lifecycle", a.lifecycle, "identity, storage, instances or release")
        ->required()
        ->check(CLI::IsMember({"identity", "storage", "instances", "release"}));
    bind.text(app, "--config-root", a.configRoot, "The project directory (default: search upward from the current directory)");
    bind.text(app, "--root", a.root, "The builder of the root module");
    bind.list(app, "--root-alias", a.rootAliases, "An alternative name for the root module, such as its runtime");
    bind.text(app, "--apply-runtime", a.applyRuntime, "The value that the run was given");
}

void addStateMigration(CLI::App *app, Arguments &a, Binder &bind)
{
    bind.text(app, "action", a.action, "begin, finish or backup")->required()->check(CLI::IsMember({"begin", "finish", "backup"}));
    bind.text(app, "--workspace", a.workspace, "The builder whose state is migrated")->required();
    bind.text(app, "--run", a.run, "The ID of the run")->required();
    bind.text(app, "--tofu", a.tool, "The OpenTofu or Terraform executable (default: tofu)");
    bind.text(app, "--backend-config", a.backendConfig, "For begin: the settings file of the new backend");
    bind.text(app, "--location", a.location, "For begin: the new state location");
}

void addMachines(const std::function<CLI::App *(const char *, const char *, Verb)> &add, Arguments &a, Binder &bind)
{
    const CLI::Range seconds(1, 86400);
    CLI::App *unmount = add("unmount", "Unmount a storage and write the receipt that the gate requires", Verb::Unmount);
    bind.text(unmount, "what", a.what, "storage")->required()->check(CLI::IsMember({"storage"}));
    bind.text(unmount, "--instance", a.name, "The name of the instance")->required();
    bind.text(unmount, "--storage", a.storage, "The storage to unmount")->required();
    bind.text(unmount, "--mount-point", a.mountPoint, "The mount point on the instance")->required();
    bind.text(unmount, "--workdir", a.workdir, "Where to write the receipt (default: the current directory)");
    unmount->add_flag("--confirm", a.confirm, "Confirm that nothing is mounted, without contacting the instance");
    unmount->add_option("--timeout", a.sessionTimeout, "Seconds to wait for the instance (default: 300)")->check(seconds);
    CLI::App *verify = add("verify", "Check that an instance booted correctly", Verb::Verify);
    bind.text(verify, "what", a.what, "instance checks now; assert reports the last recorded result")->required()->check(CLI::IsMember({"instance", "assert"}));
    bind.text(verify, "name", a.name, "The name of the instance")->required();
    bind.text(verify, "--expect-build", a.expectBuild, "The expected image build (default: the recorded build)");
    verify->add_option("--timeout", a.sessionTimeout, "Seconds to wait for the launch script (default: 600)")->check(seconds);
    verify->add_flag("--record-only", a.recordOnly, "Record a failure but exit with code 0");
}

void addRecords(const std::function<CLI::App *(const char *, const char *, Verb)> &add, Arguments &a, Binder &bind)
{
    CLI::App *forget = add("forget", "Remove a terminated instance from meta-state", Verb::Forget);
    bind.text(forget, "what", a.what, "instance")->required()->check(CLI::IsMember({"instance"}));
    bind.text(forget, "name", a.name, "The name of the instance")->required();
    CLI::App *upgrade = add("upgrade", "Pin an instance or an image to another build", Verb::Upgrade);
    bind.text(upgrade, "kind", a.what, "instance or image")->required();
    bind.text(upgrade, "name", a.name, "The name of the instance or image")->required();
    bind.text(upgrade, "--to", a.to, "The build to pin (default: the newest)");
    bind.text(upgrade, "--runtime", a.runtime, "The runtime, if the image has several");
    CLI::App *release = add("release", "Mark an image build as released for use", Verb::Release);
    bind.text(release, "image", a.name, "The name of the image")->required();
    bind.text(release, "--build", a.build, "The build to release (default: the newest)");
    bind.text(release, "--model", a.model, "The model to release it for (default: the image's model, or 'default')");
    bind.text(release, "--note", a.note, "A note to store with the release");
    bind.text(release, "--runtime", a.runtime, "The runtime, if the image has several");
    CLI::App *dispose = add("dispose", "Delete image builds from the account and from meta-state", Verb::Dispose);
    bind.text(dispose, "what", a.what, "image")->required()->check(CLI::IsMember({"image"}));
    bind.list(dispose, "build", a.builds, "The IDs of the builds");
    dispose->add_flag("--all", a.all, "Delete every unused build");
    dispose->add_flag("--retention", a.retention, "Delete the builds that exceed the retention settings");
    bind.text(dispose, "--runtime", a.runtime, "Limit --all or --retention to this runtime");
    bind.text(dispose, "--target", a.target, "The AWS account (cloud) or the local emulator (sandbox)")->check(CLI::IsMember({"sandbox", "cloud"}));
    CLI::App *state = add("state", "Check for drift, or import resources into meta-state", Verb::State);
    bind.text(state, "action", a.action, "query or import")->required()->check(CLI::IsMember({"query", "import"}));
    state->add_flag("--strict", a.strict, "For query: exit with code 1 on drift, a failed request, or a session that expires soon");
    state->add_flag("--images,!--no-images", a.images, "For import: include images (default)");
    state->add_flag("--storages,!--no-storages", a.storages, "For import: include storages (default)");
    bind.text(state, "--target", a.target, "The AWS account (cloud) or the local emulator (sandbox)")->check(CLI::IsMember({"sandbox", "cloud"}));
}

void addSecrets(const std::function<CLI::App *(const char *, const char *, Verb)> &add, Arguments &a, Binder &bind)
{
    CLI::App *encrypt = add("encrypt", "Encrypt a value, or fields of a YAML file", Verb::Encrypt);
    CLI::App *decrypt = add("decrypt", "Decrypt a value, or fields of a YAML file", Verb::Decrypt);
    for (CLI::App *app : {encrypt, decrypt}) {
        CLI::Option *value = bind.text(app, app == encrypt ? "value" : "marker", a.value, app == encrypt ? "The plaintext, or - for standard input"
                                                                                                    : "ENC[age:…], or - for standard input");
        value->each([&a](const std::string &) { a.hasValue = true; });
        bind.list(app, "--file", a.files, "A YAML file to edit in place");
        bind.list(app, "--field", a.fields, "A key, or a path such as users[0].email");
    }
    CLI::App *reencrypt = add("reencrypt", "Re-encrypt all values for the current recipients", Verb::Reencrypt);
    reencrypt->add_flag("--dry-run", a.showOnly, "Report what would change without writing");
    CLI::App *mask = add("mask", "Print CI commands that mask the project's secrets in logs", Verb::Mask);
    mask->add_option("--min", a.shortest, "Minimum length of a value to mask (default: 8)")->check(CLI::Range(1, 10000));
    CLI::App *safe = add("public-safe", "Scan files for secrets before you publish them", Verb::PublicSafe);
    safe->add_flag("--staged", a.staged, "Scan the files staged for the next commit");
    bind.text(safe, "--tree", a.tree, "Scan every file in this directory");
    bind.text(safe, "--config", a.configFile, "Read public_safe.allow from this YAML file");
}

void addGlobal(CLI::App &app, Arguments &a, Binder &bind)
{
    bind.text(&app, "--root-dir", a.rootDir, "The project directory (default: the current directory)");
    a.target = runs::targetName(runs::defaultTarget());
    bind.text(&app, "--target", a.target, "The AWS account or the local emulator (default: CSIS_TARGET, else cloud)")->check(CLI::IsMember({"sandbox", "cloud"}));
    app.add_flag("--verbose,!--no-verbose", a.verbose, "Print more detail");
    app.add_flag("--dry-run,!--no-dry-run", a.dryRun, "Generate files and list commands without executing them (default for run)");
    bind.list(&app, "--overlay", a.overlays, "Apply this overlay file for this command only");
    bind.list(&app, "--undeclare", a.undeclare, "KIND:NAME: treat this entry as removed for this command only");
    app.add_flag("--json", a.json, "Print JSON");
    app.add_flag("--locked", a.locked, "Lock the plugin cache (TF_PLUGIN_CACHE_DIR); exit with code 75 if it is in use");
    app.add_flag("--base-only", a.baseOnly, "Not supported: the whole project is always loaded");
}

/// The values that a check lets through, as the help shows them: `TEXT:{a,b}`.
QStringList choicesOf(const CLI::Option &option)
{
    const QString type = QString::fromStdString(option.get_type_name());
    const qsizetype open = type.indexOf(u'{');
    const qsizetype close = type.indexOf(u'}', open);
    return open < 0 || close < 0 ? QStringList() : type.sliced(open + 1, close - open - 1).split(u',');
}

CommandWords wordsOf(const CLI::App &app)
{
    CommandWords words{QString::fromStdString(app.get_name()), QString::fromStdString(app.get_description()), {}, false, {}};
    for (const CLI::Option *option : app.get_options()) {
        for (const std::string &name : option->get_lnames())
            words.options.append({u"--"_s + QString::fromStdString(name), QString::fromStdString(option->get_description()),
                                  option->get_expected_max() > 0, choicesOf(*option)});
        if (option->get_positional()) {
            words.takesArguments = true;
            words.choices += choicesOf(*option);
        }
    }
    return words;
}

QList<CommandWords> commandWords(const CLI::App &app)
{
    CommandWords common = wordsOf(app);
    common.name.clear();
    QList<CommandWords> all{common};
    for (const CLI::App *sub : app.get_subcommands([](const CLI::App *) { return true; })) {
        CommandWords words = wordsOf(*sub);
        if (words.name == "run"_L1 || words.name == "generate"_L1) {
            words.choices.append(u"all"_s);
            for (const lifecycle::Lifecycle one : lifecycle::allLifecycles())
                words.choices.append(lifecycle::lifecycleName(one));
        } else if (words.name == "plan"_L1 || words.name == "apply"_L1) {
            words.choices = {u"storage"_s, u"instance-image"_s};
        } else if (words.name == "upgrade"_L1) {
            words.choices = {u"instance"_s, u"image"_s};
        } else if (words.name == "schema"_L1) {
            words.choices = model::documentFolders();
        }
        all.append(words);
    }
    return all;
}

// The words of a usage error; an option that is not known in the words people know.
QString usageError(const CLI::App &app, const CLI::ParseError &error)
{
    const auto code = static_cast<CLI::ExitCodes>(error.get_exit_code());
    const std::vector<std::string> left = app.remaining(true);
    if (!left.empty() && (code == CLI::ExitCodes::ExtrasError || code == CLI::ExitCodes::RequiredError)) {
        const QString first = QString::fromStdString(left.front());
        if (first.startsWith(u'-'))
            return u"No such option: "_s + first;
        if (app.get_subcommands().empty())
            return u"No such command '%1'."_s.arg(first);
        return u"Got unexpected extra argument (%1)"_s.arg(first);
    }
    return QString::fromStdString(error.what());
}

} // namespace

std::expected<Arguments, EarlyExit> parseArguments(int argc, char **argv)
{
    Arguments a;
    Binder bind;
    CLI::App app("Manage AWS instances and storage from YAML, using OpenTofu", "cs-image-system");
    app.set_version_flag("--version", "cs-image-system " CSIS_VERSION);
    app.require_subcommand(1);
    addGlobal(app, a, bind);

    std::vector<std::pair<CLI::App *, Verb>> verbs;
    const auto add = [&](const char *name, const char *help, Verb verb) {
        CLI::App *sub = app.add_subcommand(name, help);
        sub->fallthrough();
        addBuiltInHelp(sub);
        verbs.emplace_back(sub, verb);
        return sub;
    };
    CLI::App *validate = add("validate", "Check the configuration and report all problems", Verb::Validate);
    bind.text(validate, "--format", a.format, "The output format; github prints workflow annotations")
        ->check(CLI::IsMember({"text", "json", "sarif", "github"}));
    CLI::Option *account = validate->add_flag("--account", a.account, "Also check that VPCs, subnets, security groups and zones exist in the account");
    validate->add_flag("--refresh", a.refresh, "With --account: ignore cached responses")->needs(account);
    bind.text(validate, "--target", a.target, "With --account: the AWS account (cloud) or the local emulator (sandbox)")
        ->check(CLI::IsMember({"sandbox", "cloud"}));
    validate->add_flag_callback("--sarif", [&a] { a.format = u"sarif"_s; }, "Same as --format sarif");
    // Commands share values where their options mean the same; only what was given is carried over.
    addRunOptions(add("generate", "Write the OpenTofu files without planning or applying", Verb::Generate), a, bind, Verb::Generate);
    addRunOptions(add("plan", "Show what an apply would change, and whether the gate allows it", Verb::Plan), a, bind, Verb::Plan);
    addRunOptions(add("apply", "Plan, ask for approval, and apply", Verb::Apply), a, bind, Verb::Apply);
    addRunOptions(add("run", "Generate lifecycles and, with --no-dry-run, plan and apply them", Verb::Run), a, bind, Verb::Run);
    add("build-all", "Same as run --all --apply --no-commit", Verb::BuildAll);
    addGatePlan(add("gate-plan", "Check a plan for destroys that were not allowed", Verb::GatePlan), a, bind);
    addApplyCheck(add("apply-check", "Check that a root module may be applied now", Verb::ApplyCheck), a, bind);
    CLI::App *materialize = add("materialize", "Create a decrypted copy of a generated directory and print its path", Verb::Materialize);
    bind.text(materialize, "source", a.source, "The generated directory")->required();
    bind.text(materialize, "dest", a.destination, "Where to write the copy (default: under _private/)");
    addSecrets(add, a, bind);
    CLI::App *preflight = add("preflight", "Check the tools and AWS sessions that a run needs", Verb::Preflight);
    preflight->add_flag("--strict", a.strict, "Exit with code 1 if a session may expire during a run");
    preflight->add_flag("--account", a.account, "Also verify the credentials with AWS");
    addMachines(add, a, bind);
    addRecords(add, a, bind);
    addStateMigration(add("state-migration", "Perform one step of a migration to another state backend", Verb::StateMigration), a, bind);
    CLI::App *sandbox = add("sandbox", "Control the project's local AWS emulator", Verb::Sandbox);
    bind.text(sandbox, "action", a.action, "start, stop, status, reset, env or move-records")
        ->required()
        ->check(CLI::IsMember({"start", "stop", "status", "reset", "env", "move-records"}));
    sandbox->add_option("--timeout", a.timeout, "Seconds to wait for the emulator")->check(CLI::Range(1, 3600));
    CLI::App *schema = add("schema", "Print the JSON Schema of the configuration files", Verb::Schema);
    bind.text(schema, "kind", a.schemaKind, "cfg, groups, storages, images, instances or overlays (default: all)");
    bind.text(schema, "--format", a.format, "json-schema or markdown")->check(CLI::IsMember({"json-schema", "markdown"}));
    CLI::App *rules = add("rules", "List the validation rules, or describe one", Verb::Rules);
    bind.text(rules, "rule", a.rule, "The ID of a rule");
    bind.text(rules, "--format", a.format, "text or markdown")->check(CLI::IsMember({"text", "markdown"}));
    CLI::App *explain = add("explain", "Show where an entry's values come from and what it generates", Verb::Explain);
    bind.text(explain, "item", a.item, "ITEM, KIND:ITEM or either with .KEY")->required();
    add("config-drift", "Check that the generated files are up to date", Verb::ConfigDrift);
    CLI::App *completion = add("completion", "Print a shell completion script", Verb::Completion);
    bind.text(completion, "shell", a.shell, "bash, zsh or fish")->required()->check(CLI::IsMember({"bash", "zsh", "fish"}));

    addCommands(app, a, bind);
    // Set last, because a subcommand inherits both when it is added.
    app.formatter(std::make_shared<GroupedHelp>());
    app.footer(std::string(helpFooter));

    // Asked by the shells' scripts: the words are those of a command line that is being typed, and none of ours.
    if (argc > 1 && std::strcmp(argv[1], "complete-words") == 0) {
        QStringList words;
        for (int i = argc > 2 && std::strcmp(argv[2], "--") == 0 ? 3 : 2; i < argc; ++i)
            words.append(QString::fromLocal8Bit(argv[i]));
        a.verb = Verb::CompleteWords;
        a.wish = wishFor(commandWords(app), words);
        return a;
    }

    try {
        app.parse(argc, argv);
    } catch (const CLI::CallForHelp &) {
        const auto chosen = app.get_subcommands();
        const CLI::App *asked = chosen.empty() ? &app : chosen.front();
        return std::unexpected(EarlyExit{0, QString::fromStdString(asked->help()), {}});
    } catch (const CLI::CallForVersion &version) {
        return std::unexpected(EarlyExit{0, QString::fromStdString(version.what()) + u'\n', {}});
    } catch (const CLI::ParseError &error) {
        return std::unexpected(EarlyExit{2, {}, u"Error: "_s + usageError(app, error) + u"\nTry 'cs-image-system --help'.\n"_s});
    }
    for (const auto &[sub, verb] : verbs) {
        if (sub->parsed())
            a.verb = verb;
    }
    bind.carry();
    a.dryRunRequested = a.dryRun && app.count("--dry-run") > 0;
    if (a.verb == Verb::Plan || a.verb == Verb::Apply) {
        a.dryRun = a.dryRunRequested;
        a.ask = a.verb == Verb::Apply && !a.yes && !a.dryRun;
        if (a.verb == Verb::Plan && !a.dryRun)
            a.until = u"gate"_s;
        if (a.lifecycles.isEmpty())
            a.lifecycles = {u"storage"_s, u"instance-image"_s};
    }
    return a;
}

} // namespace csis::cli
