// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/config/misplacedtype.h"

#include "core/config/say.h"
#include "core/model/storages.h"
#include "core/schema/binder.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::config {
namespace {

QString keyForType(const QString &list, const QString &type)
{
    static const QRegularExpression instanceType(uR"(\A[a-z][a-z-]*\d[a-z0-9-]*\.[a-z0-9-]+\z)"_s);
    if (list == "instances"_L1 && instanceType.match(type).hasMatch())
        return u"machine_type"_s;
    if (list == "storages"_L1 && model::storageKind().field(u"volume_type")->choices.contains(type))
        return u"volume_type"_s;
    return {};
}

} // namespace

std::optional<Diagnostic> misplacedType(const model::Item &item, const QString &type)
{
    const QString key = keyForType(item.kind, type);
    const yaml::Entry *entry = item.node.entry(u"type");
    if (key.isEmpty() || !entry)
        return std::nullopt;
    const Location where = item.placeOf(entry->value);
    QList<Fix> fixes;
    if (const yaml::Node there = item.node.find(key);
        there.isMissing() || item.placeOf(there).file != where.file)
        fixes.append(
            schema::replaceFix(Say::tr("Rename to '%1'").arg(key), where.file, entry->key.range(), key));
    return Diagnostic{
        u"reference.unresolved"_s,
        Severity::Error,
        Say::tr("'%1': `type` selects a builder, and there is none named '%2'; did you mean `%3: %2`?")
            .arg(item.name, type, key),
        where,
        {},
        fixes};
}

} // namespace csis::config
