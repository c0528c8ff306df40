// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/runfolder.h"

#include "workers/files/atomic.h"
#include "workers/files/privatefiles.h"

#include <QCoreApplication>
#include <QDir>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr int runFileMode = 0600;
constexpr auto ownerFolder = QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner;

std::unexpected<Error> unwritable(const QString &path)
{
    return failure(u"run.unwritable"_s, QCoreApplication::translate("csis::runs", "%1 cannot be written").arg(path));
}

} // namespace

Result<QString> makePrivateFolder(const QString &treeRoot)
{
    const QString folder = QDir(treeRoot).absoluteFilePath(u".csis"_s);
    if (const auto made = files::makePrivateDirectory(folder); !made)
        return failure(u"run.unwritable"_s, made.error().message);
    return folder;
}

Result<RunFolder> RunFolder::make(const QString &treeRoot, const QString &runId)
{
    return makePrivateFolder(treeRoot).and_then([&](const QString &base) { return makeIn(base + u"/runs"_s, runId); });
}

QString statelessRunsDirectory()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericStateLocation) + u"/csis-studio/stateless-runs"_s;
}

Result<RunFolder> RunFolder::makeIn(const QString &directory, const QString &runId)
{
    const QString path = directory + u'/' + runId;
    if (!QDir().mkpath(path))
        return unwritable(path);
    QFile::setPermissions(directory, ownerFolder);
    QFile::setPermissions(path, ownerFolder);
    return RunFolder(path);
}

Result<void> RunFolder::write(const QString &name, const QByteArray &bytes) const
{
    if (const auto written = files::replaceFile(file(name), bytes, {.root = {}, .mode = runFileMode}); !written)
        return failure(u"run.unwritable"_s, written.error().message);
    return {};
}

} // namespace csis::runs
