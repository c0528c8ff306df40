// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/missingitem.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::rules {

QString missingItemMessage(const model::ItemRef &item, const QString &snapshot)
{
    if (item.kind == aws::instancesKind)
        return QCoreApplication::translate(
                   "csis::rules",
                   "Instance '%1' was not found in this account and region. If it was terminated, `%2` "
                   "launches it again with its storages, and `%3` removes it. Then apply.")
            .arg(item.name, mention(Remedies::replace(item.name)),
                 mention(Remedies::remove(u"instances"_s, item.name)));
    if (item.kind != aws::storagesKind)
        return {};
    const QString recreate = aws::moduleAddress(item) + u"=recreate"_s;
    QStringList sentences{
        QCoreApplication::translate("csis::rules", "Storage '%1' was not found in this account and region.")
            .arg(item.name)};
    if (!snapshot.isEmpty())
        sentences.append(
            QCoreApplication::translate("csis::rules", "`%1` restores it from its newest snapshot, %2.")
                .arg(mention(Remedies::undelete(u"storages"_s, item.name)), snapshot));
    sentences.append(
        QCoreApplication::translate(
            "csis::rules", "If you do not need its data, `%1` creates an empty one, and `%2` removes it.")
            .arg(mention(
                     Remedy::command(QCoreApplication::translate("csis::rules", "Create it without the data"),
                                     {u"apply"_s, u"--allow-change"_s, recreate})),
                 mention(Remedies::remove(u"storages"_s, item.name))));
    return sentences.join(u' ');
}

QList<Remedy> missingItemRemedies(const model::ItemRef &item, const QString &snapshot)
{
    const Remedy remove = Remedies::remove(item.kind, item.name);
    if (item.kind == aws::instancesKind)
        return {Remedies::replace(item.name), remove};
    QList<Remedy> remedies{
        Remedy::runAgain(QCoreApplication::translate("csis::rules", "Create it without the data"),
                         {u"--allow-change"_s, aws::moduleAddress(item) + u"=recreate"_s}),
        remove};
    if (!snapshot.isEmpty())
        remedies.prepend(Remedies::undelete(item.kind, item.name));
    return remedies;
}

} // namespace csis::rules
