// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/itemarguments.h"

#include "core/model/itemname.h"
#include "workers/files/system.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

/// Consumes the words of one command line from left to right.
class ItemArguments
{
public:
    ItemArguments(const DeclaredCommand &declared, const Option &item)
        : m_item(item), m_words(declared.itemWords)
    {
        for (const Option &option : declared.options.all()) {
            if (option.isKind)
                m_kindOption = &option;
            else if (option.isPositional() && std::string_view(option.name) != "action")
                m_arguments.append(&option);
        }
    }

    QString assign(const GlobalOptions &global)
    {
        if (startsWithKind(global)) {
            m_kind = model::kindNamed(m_words.takeFirst(), m_item.itemKinds);
        } else if (m_kindOption && m_words.size() > m_arguments.size()) {
            if (!m_kindOption->choices.isEmpty())
                return u"%1: %2 not in {%3}"_s.arg(QLatin1StringView(m_kindOption->name), m_words.first(),
                                                   m_kindOption->choices.join(u','));
            m_kind = m_words.takeFirst() + u's'; // the command rejects it
        }
        for (const Option *option : std::as_const(m_arguments)) {
            if (m_words.isEmpty() && option->isRequired)
                return u"%1 is required"_s.arg(QLatin1StringView(option->name));
            while (option->isList() && !m_words.isEmpty())
                std::get<QStringList *>(option->value)->append(take(*option));
            if (!m_words.isEmpty())
                *std::get<QString *>(option->value) = take(*option);
        }
        return m_words.isEmpty() ? QString() : u"Got unexpected extra argument (%1)"_s.arg(m_words.first());
    }

private:
    bool startsWithKind(const GlobalOptions &global) const
    {
        const QString first = m_words.value(0);
        const QString kind = model::kindNamed(first, m_item.itemKinds);
        if (kind.isEmpty())
            return false;
        if (m_kindOption && first != kind)
            return true;
        if (m_words.size() <= m_arguments.size())
            return false;
        if (!m_item.isList() || (m_item.prefersKind && first != kind))
            return true;
        // In a list of names, a storage may be called "storage" or "users".
        const auto tree = runs::loadTree(treeOptions(global), files::SystemClock().now());
        return !tree || !tree->configuration ||
               std::ranges::none_of(m_item.itemKinds, [&](const QString &one) {
                   return tree->configuration->item({one, first}) != nullptr;
               });
    }

    QString take(const Option &option)
    {
        if (&option != &m_item)
            return m_words.takeFirst();
        model::ItemRef item = model::parseItemName(m_words.takeFirst(),
                                                   m_kind.isEmpty() ? m_item.itemKinds : QStringList{m_kind});
        if (item.kind.isEmpty())
            item.kind = m_kind;
        if (m_kindOption && !item.kind.isEmpty())
            *std::get<QString *>(m_kindOption->value) = item.kind.chopped(1);
        return m_kindOption || m_item.itemKinds.size() == 1 ? item.name : model::qualifiedName(item);
    }

    const Option &m_item;
    const Option *m_kindOption = nullptr;
    QList<const Option *> m_arguments;
    QStringList m_words;
    QString m_kind;
};

} // namespace

const Option *itemOption(const OptionSet &options)
{
    const auto found =
        std::ranges::find_if(options.all(), [](const Option &one) { return !one.itemKinds.isEmpty(); });
    return found == options.all().end() ? nullptr : &*found;
}

QString takeAction(DeclaredCommand &declared)
{
    const Option *item = itemOption(declared.options);
    if (!item || declared.action())
        return {};
    QStringList &words = declared.itemWords;
    const QStringList &actions = declared.options.all().front().choices;
    if (words.isEmpty())
        return u"action is required"_s;
    if (actions.contains(words.first()))
        declared.actionName = words.takeFirst();
    else if (words.size() == 1 && !model::kindNamed(actions.first(), item->itemKinds).isEmpty())
        declared.actionName = actions.first();
    else
        return u"action: %1 not in {%2}"_s.arg(words.first(), actions.join(u','));
    return {};
}

QString assignItemArguments(const DeclaredCommand &declared, const GlobalOptions &global)
{
    const Option *item = itemOption(declared.options);
    return item ? ItemArguments(declared, *item).assign(global) : QString();
}

} // namespace csis::cli
