// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/initcache.h"

#include "core/base/text.h"
#include "workers/pipeline/initstamp.h"
#include "workers/project/projectcopy.h"
#include "workers/runs/concealer.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/target.h"

#include <QDateTime>
#include <QDir>
#include <QJsonDocument>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto dependencyLock = "/.terraform.lock.hcl"_L1;
constexpr auto backendRecord = "/.terraform/terraform.tfstate"_L1;
constexpr int rootModuleDepth = 3; // lifecycle, builder, phase

// The directories at this depth below `base`, each with a leading slash.
QStringList foldersAt(const QString &base, int depth)
{
    if (depth == 0)
        return {QString()};
    QStringList folders;
    for (const QString &parent : foldersAt(base, depth - 1)) {
        for (const QString &name : QDir(base + parent).entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            folders.append(parent + u'/' + name);
    }
    return folders;
}

// Providers are far too large to copy.
void copyInitResults(const QString &from, const QString &to, bool withBackend)
{
    constexpr int packageDepth = 5; // host, namespace, type, version, platform
    const QString providers = u"/.terraform/providers"_s;
    for (const QString &package : foldersAt(from + providers, packageDepth)) {
        QDir().mkpath(QFileInfo(to + providers + package).path());
        QFile::link(QDir(from + providers + package).canonicalPath(), to + providers + package);
    }
    std::ignore = copyEntry(from + u"/.terraform/modules"_s, to + u"/.terraform/modules"_s, {u".git"_s});
    if (!withBackend)
        return;
    for (const QLatin1StringView file : {backendRecord, initStampFile})
        std::ignore = copyEntry(from + file, to + file);
}

// A lock file that was made for other settings could reject the providers that they require now.
QString cacheKey(const LoadedTree &tree)
{
    QByteArray facts = (tree.configuration->root + u'\n' + targetName(tree.target)).toUtf8();
    for (const auto &[path, bytes] : tree.texts.asKeyValueRange()) {
        if (path.startsWith("cfg/"_L1))
            facts += bytes;
    }
    return sha256Hex(facts);
}

void removeOldEntries(const QString &folder)
{
    constexpr int days = 30;
    for (const QFileInfo &entry :
         QDir(folder).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot | QDir::NoSymLinks)) {
        if (entry.lastModified().daysTo(QDateTime::currentDateTime()) > days)
            QDir(entry.filePath()).removeRecursively();
    }
}

} // namespace

QString speculativeCacheFolder()
{
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) +
                           u"/csis-studio/speculative"_s;
    QDir().mkpath(folder);
    QFile::setPermissions(folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return folder;
}

InitCache::InitCache(const LoadedTree &original, QString copy)
    : m_configuration(original.configuration), m_copy(std::move(copy)),
      m_generated(u'/' + configurationForTarget(original)->settings.generationDirectory),
      m_private(u'/' + targetPath(original.target, u"_private"_s)),
      m_cache(speculativeCacheFolder() + u"/init/"_s + cacheKey(original))
{
}

void InitCache::restore()
{
    const QString project = m_configuration->root + m_private;
    QStringList roots = foldersAt(project, rootModuleDepth) + foldersAt(m_cache, rootModuleDepth);
    roots.removeDuplicates();
    for (const QString &root : std::as_const(roots)) {
        const QFileInfo real(project + root + initStampFile);
        const QFileInfo cached(m_cache + root + initStampFile);
        const bool usesReal =
            real.exists() && (!cached.exists() || cached.lastModified() < real.lastModified());
        const QString to = m_copy + m_private + root;
        copyInitResults((usesReal ? project : m_cache) + root, to, true);
        std::ignore =
            copyEntry(m_cache + root + dependencyLock, m_copy + m_generated + root + dependencyLock);
        m_restoredStamps.insert(root, contentsOf(to + initStampFile));
    }
}

bool InitCache::hasNoSecret(const QString &file) const
{
    const QString text = QString::fromUtf8(contentsOf(file));
    return !m_configuration->opened || m_configuration->opened->conceal(text) == text;
}

// A remote backend's record holds the credentials that `init` was given, possibly escaped beyond recognition.
bool InitCache::isBackendPublic(const QString &folder) const
{
    const QJsonDocument record = QJsonDocument::fromJson(contentsOf(folder + backendRecord));
    if (record["backend"_L1]["type"_L1] == "local"_L1)
        return hasNoSecret(folder + backendRecord);
    return !Concealer(m_configuration->opened).isNeeded() &&
           !(qgetenv("TF_CLI_ARGS") + qgetenv("TF_CLI_ARGS_init")).contains("-backend-config");
}

void InitCache::save() const
{
    for (const QString &root : foldersAt(m_copy + m_private, rootModuleDepth)) {
        const QString from = m_copy + m_private + root;
        const QByteArray stamp = contentsOf(from + initStampFile);
        if (stamp.isEmpty()) // as after a failed plan
            QFile::remove(m_cache + root + initStampFile);
        if (stamp.isEmpty() || stamp == m_restoredStamps.value(root) ||
            !hasNoSecret(from + u"/.terraform/modules/modules.json"_s))
            continue;
        removeOldEntries(QFileInfo(m_cache).path());
        QDir(m_cache + root).removeRecursively();
        copyInitResults(from, m_cache + root, isBackendPublic(from));
        std::ignore = copyEntry(from + dependencyLock, m_cache + root + dependencyLock);
    }
}

} // namespace csis::runs
