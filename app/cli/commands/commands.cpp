// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandline.h"
#include "app/cli/console.h"
#include "app/cli/declaredcommand.h"
#include "app/cli/usagecheck.h"
#include "core/desk/commanddeclaration.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

desk::CommandDeclaration declarationOf(const CommandInfo &info, const Action &action,
                                       const OptionSet &options)
{
    using enum desk::CommandDeclaration::Option::Type;
    constexpr std::array types{Flag, Number, Text, List}; // in the order of Option::value
    desk::CommandDeclaration declaration{
        (QString::fromLatin1(info.name) + u' ' + QString::fromLatin1(action.name)).trimmed(),
        QString::fromUtf8(action.summary),
        {},
        globalOptionNames(action.globals.used),
        action.deployed.has_value()};
    for (const Option &option : options.all()) {
        if (isUsedBy(option, action))
            declaration.options.append({QString::fromLatin1(option.name).section(u',', 0, 0),
                                        types.at(option.value.index()), QString::fromUtf8(option.help),
                                        option.isRequired || option.isKind, // a form always names the kind
                                        option.choices});
    }
    return declaration;
}

class CommandsCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"commands",
                "Print every command and its options as JSON",
                CommandGroup::Scripts,
                DryRun::readOnly(),
                {Globals::Json},
                "commands\ncommands --check=stop --check=web"};
    }

    void declare(OptionSet &options) override
    {
        options.list("--check", m_words,
                     "One word of a command line to check instead, without running it; exit with code 2 if "
                     "it is invalid");
        options
            .text("--format", m_format,
                  "json (default), or the command reference as markdown or as a man page",
                  OptionSet::Presence::Optional, {u"json"_s, u"markdown"_s, u"man"_s})
            .excludes("--check");
    }

    QString validate(const GlobalOptions &global) const override
    {
        if (global.json && m_format != "json"_L1)
            warnIgnored(u"commands --format "_s + m_format, u"--json"_s);
        return {};
    }

    int execute(const GlobalOptions &) override
    {
        if (!m_words.isEmpty())
            return check();
        if (m_format != "json"_L1) {
            print(commandManual(m_format == "man"_L1 ? ManualFormat::Man : ManualFormat::Markdown));
            return 0;
        }
        QList<desk::CommandDeclaration> declarations;
        for (DeclaredCommand &declared : createCommands()) {
            if (declared.alias)
                continue;
            declared.command->declare(declared.options);
            for (const Action &one : declared.info.actions)
                declarations.append(declarationOf(declared.info, one, declared.options));
        }
        std::ranges::sort(declarations, {}, &desk::CommandDeclaration::name);
        printJson(desk::toJson(declarations));
        return 0;
    }

private:
    int check() const
    {
        QByteArrayList words{"cs-image-system"};
        for (const QString &word : m_words)
            words.append(word.toUtf8());
        std::vector<char *> arguments;
        for (QByteArray &word : words)
            arguments.push_back(word.data());
        return parseCommandLine(int(arguments.size()), arguments.data()).error_or(0);
    }

    QStringList m_words;
    QString m_format = u"json"_s;
};

const RegisterCommand<CommandsCommand> registerCommands;

} // namespace
} // namespace csis::cli
