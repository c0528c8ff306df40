// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/githistory.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QString committedConfiguration(const LoadedTree &tree)
{
    const process::Git git{tree.configuration->root};
    const QString generated = tree.configuration->settings.generationDirectory;
    const Result<QByteArray> head = git.call({u"rev-parse"_s, u"--verify"_s, u"HEAD"_s});
    // Unlike `git diff`, this does not refresh the index, whose entries are evidence.
    if (!head || git.call({u"status"_s, u"--porcelain"_s, u"--untracked-files=no"_s, u"--"_s, u"."_s,
                           u":!meta-state"_s, u":!.gitignore"_s, u":!tfmodules"_s, u":!"_s + generated}) !=
                     QByteArray())
        return {};
    const QStringList names = process::namesIn(git.call({u"ls-files"_s, u"-z"_s}).value_or(QByteArray()));
    const QSet<QString> tracked(names.begin(), names.end());
    const bool isTracked = std::all_of(tree.texts.keyBegin(), tree.texts.keyEnd(), [&](const QString &file) {
        return tracked.contains(QDir(git.folder).relativeFilePath(file)) ||
               file.startsWith("meta-state/"_L1) || file.startsWith("generated/"_L1) ||
               file.startsWith(generated + u'/');
    });
    return isTracked ? QString::fromLatin1(head->trimmed()) : QString();
}

bool isCommitId(const QString &text)
{
    static const QRegularExpression commitId(u"\\A[0-9a-f]{40,64}\\z"_s);
    return commitId.match(text).hasMatch();
}

bool GitHistory::contains(const lifecycle::SharedRecords &records, const QString &commit)
{
    return deepenUntil([&] {
        if (isCommitId(records.commit) &&
            m_git.call({u"merge-base"_s, u"--is-ancestor"_s, records.commit, commit}))
            return true;
        return !records.run.isEmpty() &&
               !m_git
                    .call({u"log"_s, u"-1"_s, u"--full-history"_s, u"--format=%H"_s, u"-S"_s + records.run,
                           commit, u"--"_s, u"meta-state/runs.yaml"_s})
                    .value_or(QByteArray())
                    .isEmpty();
    });
}

bool GitHistory::isShallow() const
{
    return m_git.call({u"rev-parse"_s, u"--is-shallow-repository"_s}) == "true\n"_ba;
}

QString GitHistory::mergeBaseOf(const QStringList &commits) const
{
    const Result<QByteArray> base = m_git.call(QStringList{u"merge-base"_s, u"--octopus"_s} + commits);
    return QString::fromLatin1(base.value_or(QByteArray()).trimmed());
}

bool GitHistory::deepenUntil(const std::function<bool()> &isEnough)
{
    constexpr int fetchTimeoutMs = 600'000;
    for (const QString &depth : {u"--deepen=100"_s, u"--unshallow"_s}) {
        if (isEnough())
            return true;
        if (!isShallow())
            return false;
        process::Git git = m_git;
        git.timeoutMs = fetchTimeoutMs;
        // Git's error is not shown, because the remote's URL can hold a token.
        if (m_fetching == Fetching::Never || !m_problem.isEmpty() ||
            !git.call({u"fetch"_s, u"--quiet"_s, u"--no-tags"_s, u"--no-recurse-submodules"_s, depth})) {
            m_problem = tr("This is a shallow clone, and its history could not be fetched. Run `git fetch "
                           "--unshallow`, and try again.");
            return false;
        }
    }
    return isEnough();
}

} // namespace csis::runs
