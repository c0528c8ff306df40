// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/writtenfiles.h"

#include "workers/store/say.h"

#include <QCryptographicHash>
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

// The copy of the configuration has ownership tags added, so neither side may replace the other.
bool isConfiguration(const QString &path)
{
    return path.endsWith(".tf"_L1) || path.endsWith(".tofu"_L1);
}

// The stamp of each file and link, and an empty one for each directory.
QMap<QString, QString> stampsIn(const QString &top, const QString &folder)
{
    QMap<QString, QString> stamps;
    for (const QString &name :
         QDir(top + folder)
             .entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot)) {
        const QString path = folder + u'/' + name;
        struct stat status = {};
        if (isInternal(name) || ::lstat(QFile::encodeName(top + path).constData(), &status) != 0)
            continue;
        if (S_ISDIR(status.st_mode))
            stamps.insert(path, {});
        else if (S_ISREG(status.st_mode) || S_ISLNK(status.st_mode))
            stamps.insert(
                path,
                u"%1 %2.%3"_s.arg(status.st_ino).arg(status.st_ctim.tv_sec).arg(status.st_ctim.tv_nsec));
    }
    return stamps;
}

QByteArray fileDigest(const QString &path)
{
    QFile file(path);
    QCryptographicHash hash(QCryptographicHash::Sha256);
    return file.open(QIODevice::ReadOnly) && hash.addData(&file) ? hash.result() : QByteArray();
}

} // namespace

void copyModificationTime(const std::filesystem::path &from, const std::filesystem::path &to,
                          std::error_code &error)
{
    const std::filesystem::file_time_type time = std::filesystem::last_write_time(from, error);
    if (!error)
        std::filesystem::last_write_time(to, time, error);
}

WrittenFiles::WrittenFiles(QString copy, QString original)
    : m_copy(std::move(copy)), m_original(std::move(original))
{
    scan({}, m_before, m_originals);
}

void WrittenFiles::scan(const QString &folder, Snapshot &into, Snapshot &originals) const
{
    originals.insert(stampsIn(m_original, folder));
    const Snapshot stamps = stampsIn(m_copy, folder);
    for (const auto &[path, stamp] : stamps.asKeyValueRange()) {
        if (stamp.isEmpty())
            scan(path, into, originals);
        else
            into.insert(path, stamp);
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
    if (!error && !fs::is_symlink(source, error))
        copyModificationTime(source, draft, error);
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
    Snapshot originals;
    scan({}, now, originals);
    QStringList failures;
    for (const QString &path : m_before.keys()) {
        // A directory is never deleted: the copy only had a link to it.
        if (!now.contains(path) && QFileInfo(m_original + path).isFile() && !QFile::remove(m_original + path))
            failures.append(say("%1: cannot delete it").arg(m_original + path));
    }
    for (const auto &[path, stamp] : now.asKeyValueRange()) {
        if ((m_before.contains(path) && isConfiguration(path)) || m_before.value(path) == stamp)
            continue;
        if (const Result<void> restored = restore(path); !restored)
            failures.append(restored.error().message);
    }
    if (failures.isEmpty())
        return {};
    return failure(u"stateless.copy"_s,
                   say("Cannot keep the files that OpenTofu wrote. Make these writable and try again:") +
                       u"\n  "_s + failures.join(u"\n  "_s));
}

Result<bool> WrittenFiles::exchange()
{
    Snapshot now;
    Snapshot originals;
    scan({}, now, originals);
    const auto differs = [this](const QString &path) {
        return fileDigest(m_copy + path) != fileDigest(m_original + path);
    };
    bool hasChanged = std::ranges::any_of(now.keys(), [&](const QString &path) {
        return !isConfiguration(path) && m_before.value(path) != now.value(path) && differs(path);
    });
    if (const Result<void> copied = copyBack(); !copied)
        return std::unexpected(copied.error());
    for (const auto &[path, stamp] : originals.asKeyValueRange()) {
        const bool isUnchanged = m_originals.contains(path) && m_originals.value(path) == stamp;
        if (isUnchanged || isConfiguration(path) || (QFileInfo::exists(m_copy + path) && !differs(path)))
            continue;
        QFile::remove(m_copy + path);
        if (!QFile::link(m_original + path, m_copy + path))
            return failure(u"stateless.copy"_s,
                           say("Cannot copy %1 to %2").arg(m_original + path, m_copy + path));
        hasChanged = true;
    }
    *this = {m_copy, m_original};
    return hasChanged;
}

} // namespace csis::stateless
