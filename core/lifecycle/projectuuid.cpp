// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/projectuuid.h"

#include "core/base/remedies.h"
#include "core/meta/preparedaccount.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {

QString projectUuid(const config::Configuration &configuration, const meta::MetaState &meta)
{
    QStringList found{configuration.settings.uuid};
    for (const meta::AppliedRoot &root : meta::appliedRoots(meta))
        found.append(root.uuid);
    for (const meta::PreparedAccount &account : meta::preparedAccounts(meta))
        found.append(account.uuid);
    found.append(meta.files.value(meta::file::applied)[uuidKey].text());
    found.removeAll(QString());
    return found.value(0);
}

QString uuidIn(const SharedRecords &records, const QString &root)
{
    return records.files[meta::file::applied][u"roots"_s][root][uuidKey].text();
}

gate::Block namesakeBlock(const QString &sentence, const QList<Remedy> &ifSame)
{
    const QString advice = QCoreApplication::translate(
        "csis::lifecycle", "Two projects cannot share it, so give this one another ID. If they are the same "
                           "project, get your colleagues' changes.");
    return gate::advisedBlock(u"project"_s,
                              {sentence + u' ' + advice, QList{Remedies::newProject()} + ifSame});
}

} // namespace csis::lifecycle
