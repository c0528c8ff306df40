// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/itemedits.h"

#include "core/model/registry.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace csis::shell {

QString kindWord(const QString &kind)
{
    const schema::Kind *described = model::listKind(kind, model::builderTypes(kind).value(0)); // that of a class without a type says less
    return described ? described->singular : kind;
}

QString mentionText(const Mention &mention)
{
    const QString key = mention.byDefault ? QCoreApplication::translate("csis::shell", "%1 by default").arg(mention.key) : mention.key;
    return mention.from.name.isEmpty() ? key : u"%1 %2 · %3"_s.arg(kindWord(mention.from.kind), mention.from.name, key);
}

} // namespace csis::shell
