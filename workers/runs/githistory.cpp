// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/githistory.h"

#include "workers/process/command.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<QByteArray> askGit(const QString &project, const QStringList &arguments)
{
    constexpr int timeoutMs = 60000;
    return process::output({u"git"_s, QStringList{u"--no-optional-locks"_s} + arguments, project}, timeoutMs,
                           u"git.failed"_s);
}

} // namespace

QString committedConfiguration(const LoadedTree &tree)
{
    const QString &project = tree.configuration->root;
    const QString generated = tree.configuration->settings.generationDirectory;
    const Result<QByteArray> head = askGit(project, {u"rev-parse"_s, u"--verify"_s, u"HEAD"_s});
    if (!head || !askGit(project, {u"diff"_s, u"--quiet"_s, u"HEAD"_s, u"--"_s, u"."_s, u":!meta-state"_s,
                                   u":!.gitignore"_s, u":!"_s + generated}))
        return {};
    const QStringList names =
        process::namesIn(askGit(project, {u"ls-files"_s, u"-z"_s}).value_or(QByteArray()));
    const QSet<QString> tracked(names.begin(), names.end());
    const bool isTracked = std::all_of(tree.texts.keyBegin(), tree.texts.keyEnd(), [&](const QString &file) {
        return tracked.contains(file) || file.startsWith("meta-state/"_L1) ||
               file.startsWith("generated/"_L1) || file.startsWith(generated + u'/');
    });
    return isTracked ? QString::fromLatin1(head->trimmed()) : QString();
}

bool isInHistory(const QString &project, const lifecycle::SharedRecords &records)
{
    static const QRegularExpression commitId(u"\\A[0-9a-f]{40,64}\\z"_s);
    if (commitId.match(records.commit).hasMatch() &&
        askGit(project, {u"merge-base"_s, u"--is-ancestor"_s, records.commit, u"HEAD"_s}))
        return true;
    return !records.run.isEmpty() &&
           !askGit(project, {u"log"_s, u"-1"_s, u"--full-history"_s, u"--format=%H"_s, u"-S"_s + records.run,
                             u"HEAD"_s, u"--"_s, u"meta-state/runs.yaml"_s})
                .value_or(QByteArray())
                .isEmpty();
}

} // namespace csis::runs
