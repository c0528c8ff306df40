// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/completewords.h"

#include <QHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

Offer offerOfOption(const QString &name)
{
    static const QHash<QString, Offer> offers{
        {u"--root-dir"_s, Offer::Folders},       {u"--tree"_s, Offer::Folders},      {u"--config-root"_s, Offer::Folders},
        {u"--undeclare"_s, Offer::ItemsOfKind},  {u"--only"_s, Offer::Images},       {u"--force-bake"_s, Offer::Images},
        {u"--only-runtime"_s, Offer::Runtimes},  {u"--root-alias"_s, Offer::Runtimes}, {u"--apply-runtime"_s, Offer::Runtimes},
        {u"--migrate-state"_s, Offer::Roots},    {u"--workspace"_s, Offer::Roots},   {u"--root"_s, Offer::Roots},
        {u"--from"_s, Offer::Templates},
    };
    return offers.value(name, Offer::Files);
}

Offer offerOfCommand(const QString &name)
{
    static const QHash<QString, Offer> offers{{u"explain"_s, Offer::Items}, {u"rules"_s, Offer::Rules},
                                              {u"init"_s, Offer::Folders}, {u"init-config"_s, Offer::Folders}, {u"materialize"_s, Offer::Folders}};
    return offers.value(name, Offer::Files);
}

void offerAll(Wish &wish, Offer otherwise, const QStringList &choices)
{
    wish.offer = choices.isEmpty() ? otherwise : Offer::Words;
    for (const QString &choice : choices)
        wish.words.append({choice, {}});
}

class Line
{
public:
    Line(const QList<CommandWords> &commands, Wish &wish) : m_commands(commands), m_wish(wish) {}

    void take(const QString &word)
    {
        if (m_pending) {
            given(*m_pending, word);
            m_pending = nullptr;
        } else if (word.startsWith(u'-')) {
            const CommandWords::Option *option = find(word.section(u'=', 0, 0));
            if (!option || !option->takesValue)
                return;
            if (word.contains(u'='))
                given(*option, word.section(u'=', 1));
            else
                m_pending = option;
        } else if (!m_command) {
            const auto named = std::ranges::find(m_commands, word, &CommandWords::name);
            m_command = named == m_commands.end() ? nullptr : &*named;
        }
    }

    void ask(const QString &word)
    {
        m_wish.typed = word;
        if (m_pending) {
            offerAll(m_wish, offerOfOption(m_pending->name), m_pending->choices);
            return;
        }
        if (word.startsWith("--"_L1) && word.contains(u'=')) {
            m_wish.before = word.section(u'=', 0, 0) + u'=';
            if (const CommandWords::Option *option = find(word.section(u'=', 0, 0)))
                offerAll(m_wish, offerOfOption(option->name), option->choices);
            return;
        }
        if (!word.startsWith(u'-')) {
            if (!m_command) {
                for (const CommandWords &command : m_commands) {
                    if (!command.name.isEmpty())
                        m_wish.words.append({command.name, command.help});
                }
                return;
            }
            if (m_command->takesArguments) {
                offerAll(m_wish, offerOfCommand(m_command->name), m_command->choices);
                return;
            }
        }
        for (const CommandWords *command : {m_command, &m_commands.first()}) {
            for (const CommandWords::Option &option : command ? command->options : QList<CommandWords::Option>()) {
                if (std::ranges::find(m_wish.words, option.name, &OfferedWord::text) == m_wish.words.end())
                    m_wish.words.append({option.name, option.help});
            }
        }
    }

private:
    const CommandWords::Option *find(const QString &name) const
    {
        for (const CommandWords *command : {m_command, &m_commands.first()}) {
            if (!command)
                continue;
            const auto option = std::ranges::find(command->options, name, &CommandWords::Option::name);
            if (option != command->options.end())
                return &*option;
        }
        return nullptr;
    }

    void given(const CommandWords::Option &option, const QString &value)
    {
        if (option.name == "--root-dir"_L1)
            m_wish.rootDir = value;
        else if (option.name == "--overlay"_L1)
            m_wish.overlays.append(value);
    }

    const QList<CommandWords> &m_commands;
    Wish &m_wish;
    const CommandWords *m_command = nullptr;
    const CommandWords::Option *m_pending = nullptr;
};

} // namespace

Wish wishFor(const QList<CommandWords> &commands, const QStringList &words)
{
    Wish wish;
    if (commands.isEmpty())
        return wish;
    Line line(commands, wish);
    for (qsizetype i = 0; i + 1 < words.size(); ++i)
        line.take(words[i]);
    line.ask(words.isEmpty() ? QString() : words.last());
    return wish;
}

} // namespace csis::cli
