// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <deque>
#include <string_view>
#include <variant>
#include <vector>

namespace csis::cli {

using Names = std::vector<std::string_view>;

/// What happens when an option is given to an action that does not use it.
enum class IfIgnored { Warn, Fail };

/// What the value of an option is, for shell completion.
enum class Takes {
    Text, ///< anything, or one of its choices or suggestions
    File,
    Directory,
    Name,          ///< of an entry of the project
    QualifiedName, ///< KIND:NAME
    Rule,
    Template,
    Profile,
};

/// An option of a command. A name without leading dashes is a positional argument.
struct Option
{
    const char *name = "";
    std::variant<bool *, int *, QString *, QStringList *> value;
    const char *help = "";
    bool isRequired = false;
    QStringList choices;     ///< any other value is a usage error
    QStringList suggestions; ///< for shell completion; the command checks the value itself
    int minimum = 0;
    int maximum = 0;
    Names actions; ///< the actions that use it; empty means all
    IfIgnored ifIgnored = IfIgnored::Warn;
    Names needed;
    Names excluded;
    QStringList itemKinds;    ///< see namesItem()
    bool prefersKind = false; ///< in a list of names, a leading kind is one even if an item has that name
    bool isKind = false;      ///< see OptionSet::kind()
    Takes valueType = Takes::Text;
    QStringList nameKinds = {}; ///< the lists that have the names

    bool isPositional() const { return name[0] != '-'; }
    bool isList() const { return std::holds_alternative<QStringList *>(value); }

    /// The argument is NAME, KIND NAME or KIND:NAME, with `kinds` in the plural. The command gets NAME. It
    /// gets KIND:NAME only if a kind was given, there are several, and it declares no OptionSet::kind().
    Option &namesItem(QStringList kinds)
    {
        itemKinds = std::move(kinds);
        return takesName(itemKinds);
    }

    Option &takes(Takes type, QStringList kinds = {})
    {
        valueType = type;
        nameKinds = std::move(kinds);
        return *this;
    }

    Option &takesFile() { return takes(Takes::File); }
    Option &takesDirectory() { return takes(Takes::Directory); }
    Option &takesName(QStringList kinds) { return takes(Takes::Name, std::move(kinds)); }
    Option &takesUser() { return takesName({QStringLiteral("users")}); }
    Option &takesRuntime() { return takesName({QStringLiteral("runtime_builders")}); }
    Option &takesRoot()
    {
        return takesName({QStringLiteral("storage_builders"), QStringLiteral("instance_builders")});
    }

    Option &namesInstance() { return namesItem({QStringLiteral("instances")}); }

    Option &onlyFor(Names users, IfIgnored otherwise = IfIgnored::Warn)
    {
        actions = std::move(users);
        ifIgnored = otherwise;
        return *this;
    }

    /// `other` must be declared before this option, here and in excludes().
    Option &needs(const char *other)
    {
        needed.emplace_back(other);
        return *this;
    }

    Option &excludes(const char *other)
    {
        excluded.emplace_back(other);
        return *this;
    }

    Option &suggest(QStringList values)
    {
        suggestions = std::move(values);
        return *this;
    }
};

/// Binds a command's options to its members. A member keeps its value if the option is not given.
class OptionSet
{
public:
    enum class Presence { Optional, Required };

    /// "--name,!--no-name" also declares the opposite flag.
    Option &flag(const char *name, bool &value, const char *help) { return add({name, &value, help}); }

    Option &list(const char *name, QStringList &values, const char *help)
    {
        return add({name, &values, help});
    }

    Option &number(const char *name, int &value, const char *help, int minimum, int maximum)
    {
        return add({.name = name, .value = &value, .help = help, .minimum = minimum, .maximum = maximum});
    }

    /// An empty argument sets `value` to a string that is empty but not null.
    Option &text(const char *name, QString &value, const char *help, Presence presence = Presence::Optional,
                 const QStringList &choices = {})
    {
        return add({name, &value, help, presence == Presence::Required, choices});
    }

    /// The optional word before an argument that names an item. `value` gets the singular, or stays empty.
    Option &kind(const char *name, QString &value, const char *help, const QStringList &choices = {})
    {
        return add({.name = name, .value = &value, .help = help, .choices = choices, .isKind = true});
    }

    const std::deque<Option> &all() const { return m_options; }

private:
    Option &add(Option option) { return m_options.emplace_back(std::move(option)); }

    std::deque<Option> m_options;
};

} // namespace csis::cli
