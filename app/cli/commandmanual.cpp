// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandmanual.h"

#include "app/cli/helptext.h"
#include "app/cli/usagecheck.h"

#include <algorithm>
#include <span>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

using ManualEntry = std::pair<const char *, const char *>;

constexpr auto exitCodeEntries = std::to_array<ManualEntry>({
    {"0", "Success"},
    {"1", "The configuration has errors, a check failed, or a run failed, was blocked or was declined"},
    {"2", "A usage error, changes under `stateless plan --detailed-exitcode`, or a required input such as a "
          "plan, identity or session is unavailable"},
    {"3", "`gate-plan`, `apply-check` or `side-effect` blocked the apply, a `stateless` plan was blocked or "
          "declined, or `sandbox status` found no running sandbox"},
    {"75", "With `--locked`, the plugin cache is in use"},
});

constexpr auto variableEntries = std::to_array<ManualEntry>({
    {"CSIS_TARGET", "The default for `--target`"},
    {"CSIS_CONFIG_IDENTITY", "An age secret key, an identity file, or a directory of `*.age-identity` files"},
    {"CSIS_PROVIDER_MIRROR", "A filesystem mirror of providers"},
    {"CSIS_PROVIDER_REUSE", "Set to `off` to let OpenTofu start the AWS provider itself, which is slower"},
    {"CSIS_LANGUAGE", "The language of the messages that have a translation, such as `de`"},
    {"CSIS_GITHUB_URL, CSIS_GITLAB_URL",
     "The address of your own GitHub or GitLab server, from which `add user` and Studio get keys"},
    {"CSIS_LOG", "A file for a diagnostic log without secrets"},
    {"CSIS_NO_DOWNLOAD", "Set to 1 to prevent downloading OpenTofu and the emulator"},
    {"NO_COLOR", "Turns off colored output"},
});

constexpr auto fileEntries = std::to_array<ManualEntry>({
    {"generated/, meta-state/", "The generated files and the record of what was applied. Commit both."},
    {"_private/", "The decrypted working copy. Never commit it."},
    {".csis/", "Run logs and the sandbox. Never commit it."},
});

void writeEntries(ManualWriter &out, const QString &title, std::span<const ManualEntry> entries)
{
    out.section(title);
    for (const auto &[term, text] : entries)
        out.entry(QString::fromUtf8(term), QString::fromUtf8(text));
}

QString synopsisOf(const DeclaredCommand &declared)
{
    const QStringList words =
        QStringList{u"cs-image-system"_s, typedName(declared)} + synopsisWords(declared);
    return u'`' + words.join(u' ') + u'`';
}

QString optionText(const Option &option)
{
    const QString help = QString::fromUtf8(option.help);
    return option.actions.empty() ? help : u"%1 (for %2)"_s.arg(help, actionNames(option));
}

QString actionDetails(const Action &action)
{
    const DryRun &dryRun = action.dryRun;
    return dryRun.isRejected || dryRun.text.isEmpty() ? QString() : u"`--dry-run`: %1"_s.arg(dryRun.text);
}

/// Says once, for all commands, which global options they do not take.
void writeExceptions(ManualWriter &out, const DeclaredCommands &commands)
{
    const auto namesWhere = [&](const std::function<bool(const Action &)> &matches, bool withOption = false) {
        QStringList names;
        for (const DeclaredCommand &declared : commands) {
            const bool isWhole = std::ranges::all_of(declared.info.actions, matches);
            for (const Action &action : declared.info.actions) {
                const QStringList words{typedName(declared), QString::fromLatin1(isWhole ? "" : action.name),
                                        QString::fromLatin1(withOption ? action.dryRun.option : "")};
                if (!declared.alias && matches(action))
                    names.append(u"`%1`"_s.arg(words.join(u' ').simplified()));
            }
        }
        names.removeDuplicates();
        return names.join(u", "_s);
    };
    out.section(u"Where the global options apply"_s);
    for (const unsigned flag : {Globals::RootDir, Globals::Target, Globals::Overlay, Globals::Undeclare,
                                Globals::Json, Globals::Verbose}) {
        const auto reads = [flag](const Action &action) { return (action.globals.used & flag) != 0; };
        const QString readers = namesWhere(reads);
        const QString others = namesWhere(std::not_fn(reads));
        out.entry(globalOptionNames(flag).first(), readers.size() < others.size()
                                                       ? u"Only these commands read it: %1."_s.arg(readers)
                                                       : u"Every command reads it, except %1."_s.arg(others));
    }
    out.entry(u"--dry-run"_s,
              u"These commands do not support it, and their help names an alternative: %1."_s.arg(
                  namesWhere([](const Action &action) { return action.dryRun.isRejected; }, true)));
}

void writeCommand(ManualWriter &out, const DeclaredCommand &declared)
{
    const CommandInfo &info = declared.info;
    out.subsection(QString::fromLatin1(declared.name()));
    if (declared.alias) {
        out.paragraph(aliasText(*declared.alias) + u'.');
        return;
    }
    out.paragraph(synopsisOf(declared));
    const auto described = [](const char *summary, const QString &details) {
        return (QString::fromUtf8(summary) + u". "_s + details).trimmed();
    };
    out.paragraph(
        described(info.summary, info.hasActions() ? QString() : actionDetails(info.actions.front())));
    for (const Action &action : info.actions) {
        if (info.hasActions())
            out.entry(QString::fromLatin1(action.name), described(action.summary, actionDetails(action)));
    }
    for (const Option &option : declared.options.all()) {
        const std::string_view name = option.name;
        if (name != "action" && name != "--target")
            out.entry(optionUsage(option), optionText(option));
    }
    out.commandLines(examplesOf(info));
}

} // namespace

QString commandManual(const DeclaredCommands &commands, const OptionSet &globalOptions, ManualFormat format)
{
    ManualWriter out(format);
    const bool isMan = format == ManualFormat::Man;
    if (isMan)
        out.section(u"Synopsis"_s);
    out.paragraph(u"`cs-image-system [OPTIONS] COMMAND [ARGUMENTS]`"_s);
    if (isMan)
        out.section(u"Description"_s);
    out.paragraph(
        u"Validates a project of YAML files, generates OpenTofu root modules from it, and plans and "
        "applies them. A gate blocks any plan that destroys a resource unless you requested that."_s);
    out.paragraph(
        u"With `--dry-run`, no command changes a resource, a state, meta-state or the configuration, "
        "but a run still writes `generated/`. A command that cannot preview its work exits with code "
        "2 and names an alternative. An option that a command does not use causes a warning, or exit "
        "code 2 if ignoring it is unsafe. You can repeat an option that ends in three dots."_s);
    out.paragraph(
        u"You can name an entry as `NAME`, `KIND NAME` or `KIND:NAME`, such as `web`, `instance web` or `instance:web`. The kind is needed only if several entries have the name. `help COMMAND` prints the options of a command."_s);
    out.section(u"Global options"_s);
    out.paragraph(u"These can come before or after the command."_s);
    for (const Option &option : globalOptions.all())
        out.entry(optionUsage(option), optionText(option));
    out.entry(u"--help, --help-all, --version"_s, u"Print help, a list of every command, or the version"_s);
    for (std::size_t group = 0; group < groupHeadings.size(); ++group) {
        out.section(QString::fromLatin1(groupHeadings.at(group)));
        for (const DeclaredCommand &declared : commands) {
            if (declared.info.group == static_cast<CommandGroup>(group))
                writeCommand(out, declared);
        }
    }
    writeExceptions(out, commands);
    writeEntries(out, u"Exit status"_s, exitCodeEntries);
    writeEntries(out, u"Environment"_s, variableEntries);
    writeEntries(out, u"Files"_s, fileEntries);
    if (!isMan)
        return u"# Commands\n"_s + out.text();
    out.section(u"See also"_s);
    out.paragraph(u"`cs-image-studio`(1), `csis-state-server`(1)"_s);
    return u".TH CS-IMAGE-SYSTEM 1 \"\" \"CSIS Studio %1\" \"User Commands\"\n.SH NAME\ncs-image-system \\- %2\n%3"_s
        .arg(QStringLiteral(CSIS_VERSION), QLatin1StringView(programSummary), out.text());
}

} // namespace csis::cli
