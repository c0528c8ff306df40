// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/publicfiles.h"

#include "app/cli/command.h"
#include "app/cli/console.h"
#include "workers/files/diskfiles.h"
#include "workers/files/settings.h"
#include "workers/process/git.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

constexpr int searchRefused = 2;

// The content as it would be committed, not as it stands in the folder.
Result<files::PublicSearch> searchStaged(const QString &root, const secrets::PublicSafe &rules)
{
    if (!process::Git{root}.call({u"rev-parse"_s, u"--git-dir"_s}))
        return failure(u"public-safe.git"_s, tr("--staged needs a git repository, and %1 is not in one; use --tree to scan a directory").arg(root));
    return process::Git{root}.call({u"diff"_s, u"--cached"_s, u"--name-only"_s, u"--diff-filter=ACMRT"_s, u"--no-renames"_s, u"-z"_s})
        .and_then([&](const QByteArray &list) {
            return files::searchFiles(process::namesIn(list), [&](const QString &name) { return process::Git{root}.call({u"show"_s, u":"_s + name}); }, rules);
        });
}

// What the repository holds; without one, every file.
Result<files::PublicSearch> searchTracked(const QString &root, const secrets::PublicSafe &rules)
{
    const auto list = process::Git{root}.call({u"ls-files"_s, u"-z"_s});
    if (!list)
        return files::searchFolder(root, rules);
    QStringList names;
    for (const QString &name : process::namesIn(*list)) {
        if (QFileInfo(root + u'/' + name).isFile())
            names.append(name);
    }
    const files::DiskFiles disk;
    return files::searchFiles(names, [&](const QString &name) { return disk.read(root + u'/' + name); }, rules);
}

// In a repository or a project, git never publishes the ignored files. Any other directory may be published whole.
Result<files::PublicSearch> searchTree(const QString &folder, const secrets::PublicSafe &rules)
{
    const process::Git git{folder};
    const auto has = [&folder](const char *name) { return QDir(folder).exists(QLatin1StringView(name)); };
    const auto list = git.call({u"ls-files"_s, u"-z"_s, u"--cached"_s, u"--others"_s, u"--exclude-standard"_s});
    if (!list || list->isEmpty() || !(has(".git") || has("cfg") || has("csis.yaml")))
        return files::searchFolder(folder, rules);
    QStringList names;
    for (const QString &name : process::namesIn(*list)) {
        const QFileInfo entry(folder + u'/' + name);
        if (entry.isDir() && !entry.isSymLink()) // git does not list the files of a nested repository
            return files::searchFolder(folder, rules);
        if (entry.isFile())
            names.append(name);
    }
    complain(tr("Files that git ignores are not scanned. To scan them too, pass --include-ignored."));
    return files::searchFiles(names, [&](const QString &name) { return files::DiskFiles().read(folder + u'/' + name); }, rules);
}

class PublicSafeCommand : public Command
{
public:
    CommandInfo info() const override
    {
        return {"public-safe", "Scan files for secrets before you publish them", CommandGroup::Secrets, DryRun::readOnly(),
                {Globals::RootDir | Globals::AnyDirectory | Globals::Json}, "public-safe --staged"};
    }

    void declare(OptionSet &options) override
    {
        options.flag("--staged", m_staged, "Scan the files staged for the next commit");
        options.text("--tree", m_tree, "Scan this directory; in a repository or project, only what git does not ignore").takesDirectory();
        options.flag("--include-ignored", m_includesIgnored, "Also scan what git ignores, as you should before you publish an archive")
            .needs("--tree").excludes("--staged");
        options.text("--config", m_configFile, "Read public_safe.allow from this YAML file").takesFile();
    }

    int execute(const GlobalOptions &global) override
    {
        const auto refuse = [](const QString &message) {
            complain(u"public-safe: "_s + message);
            return searchRefused;
        };
        const QString root = m_staged && !m_tree.isEmpty() ? absolutePath(m_tree) : treeRoot(global);
        QStringList allowed = files::settingsOf(root).publicSafeAllow;
        if (!m_configFile.isEmpty()) {
            const auto listed = files::allowedIn(absolutePath(m_configFile));
            if (!listed)
                return refuse(listed.error().message);
            allowed = *listed;
        }
        const secrets::PublicSafe rules(allowed);
        const auto search = m_staged ? searchStaged(root, rules)
            : m_tree.isEmpty()       ? searchTracked(root, rules)
            : m_includesIgnored      ? files::searchFolder(absolutePath(m_tree), rules)
                                     : searchTree(absolutePath(m_tree), rules);
        if (!search)
            return refuse(search.error().message);
        QMap<QString, int> byRule;
        QStringList names;
        QJsonArray list;
        for (const secrets::Leak &leak : search->leaks) {
            ++byRule[leak.rule];
            if (!names.contains(leak.path))
                names.append(leak.path);
            if (global.json)
                list.append(QJsonObject{{u"file"_s, leak.path}, {u"line"_s, leak.line}, {u"rule"_s, leak.rule}, {u"begins"_s, leak.shown}});
            else
                complain(leak.text());
        }
        if (global.json)
            printJson(list);
        if (search->leaks.isEmpty()) {
            if (!global.json)
                printLine(u"public-safe: OK (%1 file(s))"_s.arg(search->files));
            return 0;
        }
        QStringList counts;
        for (auto rule = byRule.cbegin(); rule != byRule.cend(); ++rule)
            counts.append(u"%1 %2"_s.arg(*rule).arg(rule.key()));
        complain(u"public-safe: REFUSED -- %1 finding(s) in %2 file(s) (%3)"_s.arg(search->leaks.size()).arg(names.size()).arg(counts.join(u", "_s)));
        return 1;
    }

private:
    bool m_includesIgnored = false;
    bool m_staged = false;
    QString m_tree;
    QString m_configFile;
};

const RegisterCommand<PublicSafeCommand> registerPublicSafe;

} // namespace
} // namespace csis::cli
