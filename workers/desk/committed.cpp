// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/committed.h"

#include "workers/process/git.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::desk {
namespace {

constexpr qsizetype largest = 4 * 1024 * 1024; // larger ones are no generated text

QString say(const char *text)
{
    return QCoreApplication::translate("csis::desk", text);
}

} // namespace

Result<StoredFiles> committedFiles(const QString &root, const QStringList &folders, const std::stop_token &stop)
{
    const process::Git git{root, stop};
    const auto listed = git.callOn({u"ls-tree"_s, u"-r"_s, u"-z"_s, u"HEAD"_s}, folders);
    if (!listed && listed.error().id == "process.not-found"_L1)
        return failure(u"git.missing"_s, say("git was not found on PATH, so there is no last commit to compare with"));
    if (!listed)
        return failure(u"git.no-commit"_s, say("This tree has no commit to compare with: %1").arg(listed.error().message.section(u'\n', 0, 0)));
    // Each entry: "<mode> blob <id>\t<path>", ended by a zero byte.
    QMap<QString, QString> blobs;
    for (const QString &entry : process::namesIn(*listed)) {
        const QStringList words = entry.section(u'\t', 0, 0).split(u' ');
        if (words.value(1) == "blob"_L1)
            blobs.insert(entry.section(u'\t', 1), words.value(2));
    }
    return git.readBlobs(blobs).transform([](QMap<QString, QByteArray> files) -> StoredFiles {
        files.removeIf([](QMap<QString, QByteArray>::iterator file) { return file->size() > largest; });
        return std::make_shared<QMap<QString, QByteArray>>(std::move(files));
    });
}

} // namespace csis::desk
