// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/completionrequest.h"

#include "app/cli/itemarguments.h"
#include "app/cli/usagecheck.h"
#include "core/model/itemname.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Follows a command line that is being typed.
class TypedLine
{
public:
    TypedLine(const DeclaredCommands &commands, const OptionSet &globals)
        : m_commands(commands), m_globals(globals)
    {
    }

    void take(const QString &word)
    {
        if (m_awaitsValue) {
            takeValue(*std::exchange(m_awaitsValue, nullptr), word);
        } else if (word.startsWith(u'-')) {
            const Option *option = optionWithValue(word.section(u'=', 0, 0));
            if (option && word.contains(u'='))
                takeValue(*option, word.section(u'=', 1));
            else
                m_awaitsValue = option;
        } else if (m_command) {
            m_arguments.append(word);
        } else if (const auto named =
                       std::ranges::find(m_commands, word.toStdString(), &DeclaredCommand::name);
                   named != m_commands.end()) {
            m_command = &*named;
        }
    }

    CompletionRequest complete(const QString &word)
    {
        m_request.typed = word;
        const Action *action = takeAction();
        if (m_awaitsValue) {
            offerValues(*m_awaitsValue);
        } else if (word.startsWith("--"_L1) && word.contains(u'=')) {
            m_request.prefix = word.section(u'=', 0, 0) + u'=';
            if (const Option *option = optionWithValue(m_request.prefix.chopped(1)))
                offerValues(*option);
        } else if (!word.startsWith(u'-') && !m_command) {
            offerCommands();
        } else if (word.startsWith(u'-') || !offerArgument(action)) {
            m_request.words =
                (m_command ? longOptionNames(m_command->options, action) : QList<OfferedWord>()) +
                longOptionNames(m_globals);
            m_request.words.append({u"--help"_s, u"Print help"_s});
            if (!m_command)
                m_request.words << OfferedWord{u"--help-all"_s, u"List every command"_s}
                                << OfferedWord{u"--version"_s, u"Print the version"_s};
        }
        return m_request;
    }

private:
    const Option *optionWithValue(const QString &name) const
    {
        for (const OptionSet *options : {m_command ? &m_command->options : &m_globals, &m_globals}) {
            for (const Option &option : options->all()) {
                if (!std::holds_alternative<bool *>(option.value) &&
                    QString::fromLatin1(option.name).split(u',').contains(name))
                    return &option;
            }
        }
        return nullptr;
    }

    void takeValue(const Option &option, const QString &value)
    {
        if (QLatin1StringView(option.name) == "--root-dir"_L1)
            m_request.rootDir = value;
        else if (QLatin1StringView(option.name) == "--overlay"_L1)
            m_request.overlays.append(value);
    }

    // Null until the line has one.
    const Action *takeAction()
    {
        if (!m_command || m_command->action())
            return m_command ? m_command->action() : nullptr;
        const std::vector<Action> &actions = m_command->info.actions;
        const auto found = std::ranges::find(actions, m_arguments.value(0).toStdString(), &Action::name);
        if (found == actions.end())
            return nullptr;
        m_arguments.removeFirst();
        return &*found;
    }

    void offerCommands()
    {
        for (const DeclaredCommand &command : m_commands) {
            if (command.info.group != CommandGroup::Scripts)
                m_request.words.append(
                    {QString::fromLatin1(command.name()), QString::fromUtf8(command.summary())});
        }
    }

    // Returns false if the command takes no further argument.
    bool offerArgument(const Action *action)
    {
        if (!action) {
            for (const Action &one : m_arguments.isEmpty() ? m_command->info.actions : std::vector<Action>())
                m_request.words.append({QString::fromLatin1(one.name), QString::fromUtf8(one.summary)});
            return m_arguments.isEmpty();
        }
        const Option *item = itemOption(m_command->options);
        const QString kind = item ? model::kindNamed(m_arguments.value(0), item->itemKinds) : QString();
        qsizetype skipped = m_arguments.size() - (kind.isEmpty() ? 0 : 1);
        for (const Option &option : m_command->options.all()) {
            if (!option.isPositional() || QLatin1StringView(option.name) == "action"_L1 ||
                !isUsedBy(option, *action))
                continue;
            if (option.isKind) {
                if (m_arguments.isEmpty())
                    offerValues(option);
            } else if (skipped-- == 0 || option.isList()) {
                offerValues(option);
                if (&option == item && !kind.isEmpty())
                    m_request.nameKinds = {kind};
                return true;
            }
        }
        return false;
    }

    void offerValues(const Option &option)
    {
        for (const QString &value : option.choices + option.suggestions)
            m_request.words.append({value});
        m_request.valueType = option.valueType;
        m_request.nameKinds = option.nameKinds;
    }

    const DeclaredCommands &m_commands;
    const OptionSet &m_globals;
    const DeclaredCommand *m_command = nullptr;
    const Option *m_awaitsValue = nullptr;
    QStringList m_arguments;
    CompletionRequest m_request;
};

} // namespace

CompletionRequest completionRequest(const DeclaredCommands &commands, const OptionSet &globals,
                                    const QStringList &words)
{
    TypedLine line(commands, globals);
    for (qsizetype i = 0; i + 1 < words.size(); ++i)
        line.take(words[i]);
    return line.complete(words.value(words.size() - 1));
}

QList<OfferedWord> longOptionNames(const OptionSet &options, const Action *action)
{
    QList<OfferedWord> words;
    for (const Option &option : options.all()) {
        for (const QString &name : QString::fromLatin1(option.name).remove(u'!').split(u',')) {
            if (name.startsWith("--"_L1) && (!action || isUsedBy(option, *action)))
                words.append({name, QString::fromUtf8(option.help)});
        }
    }
    return words;
}

} // namespace csis::cli
