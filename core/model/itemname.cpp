// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/model/itemname.h"

#include "core/model/describecommon.h"

using namespace Qt::StringLiterals;

namespace csis::model {

QString kindNamed(const QString &word, const QStringList &kinds)
{
    const QString plural = word + u's';
    return kinds.contains(word) ? word : kinds.value(kinds.indexOf(plural));
}

ItemRef parseItemName(const QString &word, const QStringList &kinds)
{
    const qsizetype colon = word.indexOf(u':');
    const QString kind =
        colon > 0 && colon + 1 < word.size() ? kindNamed(word.first(colon), kinds) : QString();
    return {kind, kind.isEmpty() ? word : word.sliced(colon + 1)};
}

QString qualifiedName(const ItemRef &item)
{
    return item.kind.isEmpty() ? item.name : u"%1:%2"_s.arg(item.kind.chopped(1), item.name);
}

QString ambiguousNameText(const QList<ItemRef> &items)
{
    QStringList choices;
    for (const ItemRef &item : items)
        choices.append(qualifiedName(item));
    return Say::tr("Several entries are named '%1'. Write one of these instead: %2")
        .arg(items.first().name, choices.join(u", "_s));
}

} // namespace csis::model
