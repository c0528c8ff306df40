// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/localstate.h"

#include "core/hcl/evaluate.h"
#include "workers/files/diskfiles.h"
#include "workers/files/privatefiles.h"

#include <QDir>

#include <algorithm>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::files {
namespace {

// Only the local backend has this setting.
QString statePathIn(const QString &backendFile)
{
    const hcl::Syntax file = hcl::parse(backendFile, DiskFiles().read(backendFile).value_or(QByteArray()));
    for (const hcl::NodeId setting : file.children(file.root())) {
        if (file.node(setting).kind == hcl::NodeKind::Attribute && file.nameOf(setting) == "path") {
            const auto text = hcl::evaluate(file, file.child(setting, 0)).value.asText();
            return text ? QString::fromUtf8(text->bytes()) : QString();
        }
    }
    return {};
}

bool holdsOnlyStates(const QDir &directory)
{
    return std::ranges::all_of(
        directory.entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot),
        [](const QString &name) { return name.contains(".tfstate"_L1) || name.contains(".gitignore"_L1); });
}

// OpenTofu keeps the mode of a file that exists, and reads an empty one as no state.
Result<void> protectStateFile(const QString &path)
{
    std::ignore = QFile(path).open(QIODevice::NewOnly, QFile::ReadOwner | QFile::WriteOwner);
    return restrictToOwner(path);
}

Result<void> protectState(const QString &path, const QString &project)
{
    const QDir directory = QFileInfo(path).dir();
    const bool isInProject = !project.isEmpty() && directory.canonicalPath().startsWith(project + u'/');
    const QByteArray name = QFile::encodeName(directory.path());
    struct stat status = {};
    const mode_t mode = ::stat(name.constData(), &status) == 0 ? status.st_mode : 0;
    // Somebody has set this directory up for a team, and only its owner can change it.
    if (!isInProject && (mode & S_ISGID) != 0 && (mode & S_IWGRP) != 0) {
        std::ignore = ::chmod(name.constData(), mode & ~mode_t(S_IFMT | S_IRWXO));
        return {};
    }
    if ((mode & S_ISVTX) == 0 && holdsOnlyStates(directory))
        return makePrivateDirectory(directory.path());
    return ignoreInGit(directory.path(), {"*.tfstate", "*.tfstate.*"}).and_then([&] {
        if (isInProject)
            return restrictToOwner(directory.path());
        return protectStateFile(path).and_then([&] { return protectStateFile(path + u".backup"_s); });
    });
}

} // namespace

Result<void> protectLocalStates(const QString &workingCopy)
{
    const QDir copy(workingCopy);
    const QString project = QFileInfo(workingCopy.section(u"/_private/"_s, 0, -2)).canonicalFilePath();
    // A migration leaves the old states in the default directory.
    const QDir formerDirectory(project + u"/state"_s);
    QStringList paths;
    for (const QString &name :
         project.isEmpty() ? QStringList() : formerDirectory.entryList({u"*.tfstate"_s}, QDir::Files))
        paths.append(formerDirectory.filePath(name));
    for (const QString &name : copy.entryList({u"*.tfbackend*"_s}, QDir::Files)) {
        if (const QString path = statePathIn(copy.filePath(name)); !path.isEmpty())
            paths.append(QDir::cleanPath(copy.absoluteFilePath(path)));
    }
    // A stateless root module has its temporary state in the working copy itself.
    paths.removeIf([&](const QString &path) { return QFileInfo(path).dir() == copy; });
    for (const QString &path : std::as_const(paths)) {
        if (Result<void> done = protectState(path, project); !done)
            return done;
    }
    return {};
}

} // namespace csis::files
