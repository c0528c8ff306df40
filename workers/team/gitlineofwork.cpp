// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/gitlineofwork.h"

#include "core/aws/addresses.h"
#include "core/aws/removalrecords.h"
#include "core/base/text.h"
#include "core/config/sourcetree.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/revocations.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"
#include "core/yaml/edits.h"

#include <QDir>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QStringList entryPaths()
{
    return QStringList{model::singleFile} + config::partFolders();
}

QStringList configurationFiles(const QMap<QString, QByteArray> &files)
{
    QStringList names = files.keys();
    names.removeIf([](const QString &name) { return !entryPaths().contains(name.section(u'/', 0, 0)); });
    return names;
}

bool isInRepository(const QString &folder)
{
    QDir directory(QDir(folder).canonicalPath());
    while (!directory.exists(u".git"_s)) {
        if (!directory.cdUp())
            return qEnvironmentVariableIsSet("GIT_DIR");
    }
    return true;
}

bool isNewCommit(const QString &action)
{
    return action.startsWith("commit"_L1) || action.startsWith("revert"_L1);
}

} // namespace

GitLineOfWork::GitLineOfWork(process::Git git, QMap<QString, QByteArray> files, QStringList revisions)
    : m_git(std::move(git)), m_files(std::move(files)), m_revisions(std::move(revisions))
{
    if (!isInRepository(m_git.folder))
        return;
    readIndex();
    if (!m_isReadable)
        return;
    m_heads = lines(
        {u"rev-list"_s, u"--no-walk=unsorted"_s, u"--ignore-missing"_s, u"HEAD"_s, u"MERGE_HEAD"_s, u"--"_s});
    for (const QString &line : lines({u"log"_s, u"--walk-reflogs"_s, u"--no-show-signature"_s, u"-1000"_s,
                                      u"--date=unix"_s, u"--format=%H %gd %gs"_s, u"HEAD"_s, u"--"_s}))
        m_reflog.append({line.section(u' ', 0, 0), line.section(u'{', 1).section(u'}', 0, 0).toLongLong(),
                         line.section(u' ', 2), sha256Hex(line.toUtf8())});
}

QStringList GitLineOfWork::lines(const QStringList &arguments, const QString &input) const
{
    return QString::fromUtf8(m_git.call(arguments, input.toUtf8()).value_or(QByteArray()))
        .split(u'\n', Qt::SkipEmptyParts);
}

// The index notes a file's times and inode whenever git writes it. They are printed indented, after the name.
void GitLineOfWork::readIndex()
{
    const Result<QByteArray> index = m_git.callOn({u"ls-files"_s, u"--debug"_s, u"-z"_s}, entryPaths());
    m_isReadable = index.has_value();
    m_isTracked = !index || !index->isEmpty();
    QString file;
    for (const QByteArray &part : index.value_or(QByteArray()).split('\0')) {
        const qsizetype nameStart = part.lastIndexOf('\n') + 1;
        if (nameStart > 0)
            m_stamps.insert(file, sha256Hex(part.first(nameStart)));
        file = QString::fromUtf8(part.sliced(nameStart));
    }
}

QString GitLineOfWork::stampOf(const QString &file)
{
    if (!m_isTracked || file.isEmpty())
        return {};
    if (file == lifecycle::allFiles) {
        QString all;
        for (const QString &one : configurationFiles(m_files))
            all += one + stampOf(one);
        return sha256Hex(all.toUtf8());
    }
    if (!m_isReadable || !m_files.contains(file))
        return QUuid::createUuid().toString();
    // `git stash --include-untracked` shows only in the reflog.
    const auto last = std::ranges::find_if_not(m_reflog, isNewCommit, &LogEntry::action);
    return m_stamps.value(file, last == m_reflog.end() ? u"untracked"_s : last->mark);
}

lifecycle::Sighting GitLineOfWork::sightingIn(const QString &file)
{
    return {{}, file, stampOf(file), m_heads.value(0), m_reflog.value(0).mark};
}

QStringList GitLineOfWork::commitsSince(const QString &logMark)
{
    QStringList made;
    for (const LogEntry &entry : std::as_const(m_reflog)) {
        if (entry.mark == logMark)
            return made;
        if (isNewCommit(entry.action))
            made.append(entry.commit);
    }
    return logMark.isEmpty() ? made : QStringList();
}

bool GitLineOfWork::isLeftByReset(const QString &file)
{
    if (file == lifecycle::allFiles)
        return std::ranges::all_of(configurationFiles(m_files),
                                   std::bind_front(&GitLineOfWork::isLeftByReset, this));
    const QFileInfo info(QDir(m_git.folder), file);
    const qint64 edited = (info.exists() ? info : QFileInfo(info.path())).lastModified().toSecsSinceEpoch();
    for (qsizetype i = 0; i + 1 < m_reflog.size(); ++i) {
        if (m_reflog[i].action.startsWith("reset"_L1) && m_reflog[i].commit != m_reflog[i + 1].commit)
            return m_reflog[i].time > edited;
    }
    return false;
}

const QHash<QString, GitLineOfWork::Commit> &GitLineOfWork::commits()
{
    if (m_commits)
        return *m_commits;
    QHash<QString, Commit> &all = m_commits.emplace();
    if (!m_isTracked)
        return all;
    const QStringList paths = entryPaths() << u"meta-state"_s;
    const QStringList listed =
        lines(QStringList{u"rev-list"_s, u"--timestamp"_s, u"--parents"_s, u"--date-order"_s,
                          u"--max-count=10000"_s, u"--ignore-missing"_s} +
                  m_heads + m_revisions
              << u"--"_s);
    QString names;
    for (const QString &line : listed) {
        for (const QString &path : paths)
            names += u"%1:./%2\n"_s.arg(line.section(u' ', 1, 1), path);
    }
    QStringList objects = lines({u"cat-file"_s, u"--batch-check=%(objectname)"_s}, names);
    if (objects.size() != listed.size() * paths.size())
        return all;
    std::ranges::replace_if(
        objects, [](const QString &one) { return one.endsWith(" missing"_L1); }, QString());
    for (qsizetype i = 0; i < listed.size(); ++i) {
        const QStringList words = listed[i].split(u' ');
        const QStringList own = objects.sliced(i * paths.size(), paths.size());
        all.insert(words.value(1),
                   {words.mid(2), words.first().toLongLong(), own.first(own.size() - 1), own.last()});
        m_newestFirst.append(words.value(1));
    }
    return all;
}

QStringList GitLineOfWork::parentsOf(const QString &version)
{
    return version.isEmpty() ? m_heads : commits().value(version).parents;
}

QMap<QString, QByteArray> GitLineOfWork::filesOf(const Commit &commit) const
{
    QMap<QString, QString> blobs;
    for (qsizetype i = 0; i < commit.objects.size(); ++i) {
        const QString path = entryPaths().at(i);
        if (commit.objects[i].isEmpty())
            continue;
        if (path == model::singleFile) {
            blobs.insert(path, commit.objects[i]);
            continue;
        }
        const auto tree = m_git.call({u"ls-tree"_s, u"-r"_s, u"-z"_s, u"--full-tree"_s, commit.objects[i]});
        for (const QString &entry : process::namesIn(tree.value_or(QByteArray()))) {
            if (config::isYaml(entry))
                blobs.insert(path + u'/' + entry.section(u'\t', 1),
                             entry.section(u'\t', 0, 0).section(u' ', -1));
        }
    }
    return m_git.readBlobs(blobs).value_or(QMap<QString, QByteArray>());
}

lifecycle::Declarations GitLineOfWork::declarationsOf(const QString &version)
{
    if (!version.isEmpty() && !commits().contains(version))
        return {};
    const Commit commit = version.isEmpty() ? Commit() : commits().value(version);
    if (!m_declarations.contains(commit.objects))
        m_declarations.insert(commit.objects,
                              lifecycle::declarationsIn(version.isEmpty() ? m_files : filesOf(commit)));
    return m_declarations.value(commit.objects);
}

QString GitLineOfWork::recordedId(const QString &commit, const model::ItemRef &item)
{
    using namespace meta::file;
    const QString tree = commits().value(commit).metaState;
    if (!tree.isEmpty() && !m_metaStates.contains(tree)) {
        QMap<QString, QString> blobs;
        for (const QString name : {resources, storageState, launchParams, instanceState, applied})
            blobs.insert(u"meta-state/"_s + name, tree + u':' + name);
        m_metaStates.insert(tree,
                            meta::read(m_git.readBlobs(blobs).value_or(QMap<QString, QByteArray>())).state);
    }
    const meta::MetaState state = m_metaStates.value(tree);
    for (const meta::Revocation &revocation : lifecycle::recordedRevocations(state)) {
        if (lifecycle::itemOfRevocation(revocation) == item)
            return revocation.run;
    }
    return lifecycle::isDeployed(state, item) ? aws::resourceId(state, item) : QString();
}

QString GitLineOfWork::lastEntryOf(const model::ItemRef &item)
{
    const QHash<QString, Commit> all = commits();
    for (const QString &commit : std::as_const(m_newestFirst)) {
        const lifecycle::Declaration found = declarationsOf(commit).value(item);
        if (found.file.isEmpty())
            continue;
        const yaml::Source source{found.file, filesOf(all.value(commit)).value(found.file)};
        return yaml::itemLines(source, yaml::read(source).root, {{item.kind}, {{}, found.index}})
            .value_or(QString());
    }
    return {};
}

} // namespace csis::runs
