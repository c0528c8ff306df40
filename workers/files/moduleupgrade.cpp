// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/files/moduleupgrade.h"

#include "core/base/linediff.h"
#include "core/config/modulereleases.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/say.h"

#include <QDir>
#include <QDirIterator>

#include <algorithm>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::files {

namespace {

Result<QStringList> resourceBlocksIn(const QDir &module)
{
    static const QRegularExpression header(uR"re(^\s*resource\s+"(\w+)"\s+"([\w-]+)")re"_s,
                                           QRegularExpression::MultilineOption);
    QStringList blocks;
    for (const QString &name : module.entryList({u"main.tf"_s, u"provider.tf"_s}, QDir::Files)) {
        const Result<QByteArray> text = DiskFiles().read(module.filePath(name));
        if (!text)
            return std::unexpected(text.error());
        for (const QRegularExpressionMatch &match : header.globalMatch(QString::fromUtf8(*text)))
            blocks.append(match.captured(1) + u'.' + match.captured(2));
    }
    return blocks;
}

// The Python program's modules require their provider in provider.tf, and ours in versions.tf. OpenTofu
// rejects a module that does both, and would destroy every resource whose block has another name in ours.
Result<ModuleUpgrade> reviewPythonModules(const QDir &shipped, const QDir &copy)
{
    ModuleUpgrade upgrade;
    for (const QString &module : shipped.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        const QString path = module + u"/provider.tf"_s;
        const Result<QByteArray> provider =
            copy.exists(path) ? DiskFiles().read(copy.filePath(path)) : QByteArray();
        const Result<QStringList> ours =
            provider.and_then([&](const auto &) { return resourceBlocksIn(shipped.filePath(module)); });
        Result<QStringList> theirs =
            ours.and_then([&](const auto &) { return resourceBlocksIn(copy.filePath(module)); });
        if (!theirs)
            return std::unexpected(theirs.error());
        if (!provider->contains("required_providers"))
            continue;
        theirs->removeIf([&](const QString &block) { return ours->contains(block); });
        if (theirs->isEmpty()) {
            upgrade.fromPython.append(module);
            upgrade.changes.append({path, *provider, std::nullopt});
        } else {
            upgrade.kept.insert(module, *theirs);
        }
    }
    return upgrade;
}

} // namespace

QString ModuleChange::diff() const
{
    const auto lines = [](const QByteArray &bytes) {
        return bytes.isEmpty()
                   ? QStringList()
                   : QString::fromUtf8(bytes.endsWith('\n') ? bytes.chopped(1) : bytes).split(u'\n');
    };
    return u"--- %1\n+++ %2\n"_s.arg(current ? u"a/"_s + path : u"/dev/null"_s,
                                     shipped ? u"b/"_s + path : u"/dev/null"_s) +
           unifiedDiff(lines(current.value_or(QByteArray())), lines(shipped.value_or(QByteArray())));
}

QMap<QString, QByteArray> moduleTexts(const QString &directory)
{
    QMap<QString, QByteArray> texts;
    for (const QString &name : QDir(directory).entryList({u"aws_*"_s}, QDir::Dirs)) {
        const QDir module(QDir(directory).filePath(name));
        for (const QString &file :
             module.exists(u"variables.tf"_s) ? module.entryList({u"*.tf"_s}, QDir::Files) : QStringList())
            texts[name] += DiskFiles().read(module.filePath(file)).value_or(QByteArray()) + '\n';
    }
    return texts;
}

Result<ModuleUpgrade> compareModules(const QString &shipped, const QString &copy)
{
    for (const QByteArray &text : moduleTexts(copy)) {
        if (config::versionOfModule(text) > config::moduleVersion)
            return failure(u"modules.newer"_s,
                           tr("A later version wrote the modules in %1. Upgrade this program.").arg(copy));
    }
    const DiskFiles disk;
    Result<ModuleUpgrade> upgrade = reviewPythonModules(shipped, copy);
    if (!upgrade)
        return upgrade;
    QList<ModuleChange> &changes = upgrade->changes;
    for (QDirIterator files(shipped, QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const Result<QByteArray> bytes = disk.read(files.next());
        if (!bytes)
            return std::unexpected(bytes.error());
        ModuleChange change{QDir(shipped).relativeFilePath(files.filePath()), {}, *bytes};
        if (QDir(copy).exists(change.path)) {
            const Result<QByteArray> current = disk.read(QDir(copy).filePath(change.path));
            if (!current)
                return std::unexpected(current.error());
            change.current = *current;
        }
        if (change.current != change.shipped && !upgrade->kept.contains(change.path.section(u'/', 0, 0)))
            changes.append(change);
    }
    std::ranges::sort(changes, {}, &ModuleChange::path);
    return upgrade;
}

Result<void> upgradeModules(const QList<ModuleChange> &changes, const QString &copy, const QString &backup)
{
    Result<void> status;
    for (const ModuleChange &change : changes) {
        if (status && change.current)
            status = replaceFile(QDir(backup).filePath(change.path), *change.current);
    }
    for (const ModuleChange &change : changes) {
        QFile file(QDir(copy).filePath(change.path));
        if (status && change.shipped)
            status = replaceFile(file.fileName(), *change.shipped);
        else if (status && !file.remove())
            status = failure(u"file.write"_s, u"%1: %2"_s.arg(file.fileName(), file.errorString()));
    }
    return status;
}

} // namespace csis::files
