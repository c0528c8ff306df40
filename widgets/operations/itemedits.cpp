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
    return mention.from.name.isEmpty() ? mention.key : u"%1 %2 · %3"_s.arg(kindWord(mention.from.kind), mention.from.name, mention.key);
}

} // namespace csis::shell
