// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/writtenfiles.h"

#include "workers/store/say.h"

#include <QDir>

#include <filesystem>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateless {
namespace {

// The files of OpenTofu and of stateless mode itself, which can hold secrets.
bool isInternal(const QString &name)
{
    return name.startsWith(".terraform"_L1) || name.contains(".tfstate"_L1) ||
           name.startsWith("csis-stateless"_L1) || name.startsWith("csis_stateless"_L1) ||
           name == "crash.log"_L1;
}

} // namespace

WrittenFiles::WrittenFiles(QString copy, QString original)
    : m_copy(std::move(copy)), m_original(std::move(original))
{
    scan({}, m_before);
}

void WrittenFiles::scan(const QString &folder, Snapshot &into) const
{
    const QDir directory(m_copy + folder);
    for (const QString &name :
         directory.entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot)) {
        const QString path = folder + u'/' + name;
        struct stat status = {};
        if (isInternal(name) || ::lstat(QFile::encodeName(m_copy + path).constData(), &status) != 0)
            continue;
        if (S_ISDIR(status.st_mode))
            scan(path, into);
        else if (S_ISREG(status.st_mode) || S_ISLNK(status.st_mode))
            into.insert(
                path,
                u"%1 %2.%3"_s.arg(status.st_ino).arg(status.st_ctim.tv_sec).arg(status.st_ctim.tv_nsec));
    }
}

// The new file is renamed into place, so that a failure leaves the old one.
Result<void> WrittenFiles::restore(const QString &path) const
{
    namespace fs = std::filesystem;
    const QFileInfo original(m_original + path);
    const fs::path source = QFileInfo(m_copy + path).filesystemFilePath();
    std::error_code error;
    const bool writesThroughLink =
        original.isSymLink() && original.isFile() && !fs::is_symlink(source, error);
    const fs::path target =
        writesThroughLink ? original.filesystemCanonicalFilePath() : original.filesystemFilePath();
    const fs::path draft = fs::path(target) += ".csis-stateless";
    fs::create_directories(target.parent_path(), error);
    fs::remove(draft, error);
    fs::copy(source, draft, fs::copy_options::copy_symlinks, error);
    if (!error)
        fs::rename(draft, target, error);
    if (!error)
        return {};
    const QString cause = QString::fromStdString(error.message());
    fs::remove(draft, error);
    return failure(u"stateless.copy"_s, u"%1: %2"_s.arg(original.filePath(), cause));
}

Result<void> WrittenFiles::copyBack() const
{
    if (!QFileInfo(m_copy).isDir())
        return {};
    Snapshot now;
    scan({}, now);
    QStringList failures;
    for (const QString &path : m_before.keys()) {
        // A directory is never deleted: the copy only had a link to it.
        if (!now.contains(path) && QFileInfo(m_original + path).isFile() && !QFile::remove(m_original + path))
            failures.append(say("%1: cannot delete it").arg(m_original + path));
    }
    for (const auto &[path, stamp] : now.asKeyValueRange()) {
        // The copy of the configuration has ownership tags added, and must never replace the original.
        const bool isSource =
            m_before.contains(path) && (path.endsWith(".tf"_L1) || path.endsWith(".tofu"_L1));
        if (isSource || m_before.value(path) == stamp)
            continue;
        if (const Result<void> restored = restore(path); !restored)
            failures.append(restored.error().message);
    }
    if (failures.isEmpty())
        return {};
    return failure(u"stateless.copy"_s,
                   say("Cannot keep the files that the apply wrote. Make these writable and apply again:") +
                       u"\n  "_s + failures.join(u"\n  "_s));
}

} // namespace csis::stateless
