// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/bake/unfinishedbakes.h"

#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::runs {

QString UnfinishedBakes::lockFile() const
{
    return m_folder + u"/lock"_s;
}

QString UnfinishedBakes::workingFolder(const UnfinishedBake &bake) const
{
    return m_folder + u'/' + bake.token;
}

QList<UnfinishedBake> UnfinishedBakes::all() const
{
    QList<UnfinishedBake> bakes;
    for (const QFileInfo &file : QDir(m_folder).entryInfoList({u"*.json"_s}, QDir::Files)) {
        const QJsonObject saved =
            QJsonDocument::fromJson(files::DiskFiles().read(file.absoluteFilePath()).value_or(QByteArray()))
                .object();
        const auto text = [&saved](QLatin1StringView key) { return saved[key].toString(); };
        bakes.append(
            {file.baseName(), text("runtime"_L1), text("account"_L1), text("region"_L1), text("ami"_L1)});
    }
    return bakes;
}

Result<void> UnfinishedBakes::save(const UnfinishedBake &bake) const
{
    const QJsonObject saved{{u"runtime"_s, bake.runtime},
                            {u"account"_s, bake.account},
                            {u"region"_s, bake.region},
                            {u"ami"_s, bake.ami}};
    return files::replaceFile(workingFolder(bake) + u".json"_s, QJsonDocument(saved).toJson(),
                              {.mode = 0600});
}

void UnfinishedBakes::forget(const UnfinishedBake &bake) const
{
    QDir(workingFolder(bake)).removeRecursively();
    QFile::remove(workingFolder(bake) + u".json"_s);
}

} // namespace csis::runs
