// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/githistory.h"

#include "workers/process/git.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {

QString committedConfiguration(const LoadedTree &tree)
{
    const process::Git git{tree.configuration->root};
    const QString generated = tree.configuration->settings.generationDirectory;
    const Result<QByteArray> head = git.call({u"rev-parse"_s, u"--verify"_s, u"HEAD"_s});
    if (!head || !git.call({u"diff"_s, u"--quiet"_s, u"HEAD"_s, u"--"_s, u"."_s, u":!meta-state"_s,
                            u":!.gitignore"_s, u":!"_s + generated}))
        return {};
    const QStringList names = process::namesIn(git.call({u"ls-files"_s, u"-z"_s}).value_or(QByteArray()));
    const QSet<QString> tracked(names.begin(), names.end());
    const bool isTracked = std::all_of(tree.texts.keyBegin(), tree.texts.keyEnd(), [&](const QString &file) {
        return tracked.contains(file) || file.startsWith("meta-state/"_L1) ||
               file.startsWith("generated/"_L1) || file.startsWith(generated + u'/');
    });
    return isTracked ? QString::fromLatin1(head->trimmed()) : QString();
}

bool isInHistory(const QString &project, const lifecycle::SharedRecords &records)
{
    const process::Git git{project};
    static const QRegularExpression commitId(u"\\A[0-9a-f]{40,64}\\z"_s);
    if (commitId.match(records.commit).hasMatch() &&
        git.call({u"merge-base"_s, u"--is-ancestor"_s, records.commit, u"HEAD"_s}))
        return true;
    return !records.run.isEmpty() &&
           !git.call({u"log"_s, u"-1"_s, u"--full-history"_s, u"--format=%H"_s, u"-S"_s + records.run,
                      u"HEAD"_s, u"--"_s, u"meta-state/runs.yaml"_s})
                .value_or(QByteArray())
                .isEmpty();
}

} // namespace csis::runs
