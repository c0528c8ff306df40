// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/initstamp.h"

#include "core/base/text.h"
#include "workers/files/atomic.h"
#include "workers/runs/planinputs.h"

#include <QDateTime>
#include <QDirIterator>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString matchesIn(const QString &path, const QRegularExpression &pattern)
{
    QString found;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(QString::fromUtf8(contentsOf(path))))
        found += match.captured() + u'\n';
    return found;
}

// The first line leaves out the names of the module calls.
QByteArray initStamp(const process::Command &init, const ProjectPaths &paths)
{
    static const QRegularExpression declarations(
        uR"(^\s*(module|source|version|backend|provider|resource|data)\b.*$)"_s,
        QRegularExpression::MultilineOption);
    const QFileInfo program(process::resolveProgram(init.program, init.environment).value_or(QString()));
    QStringList facts{init.line(), init.folder, program.canonicalFilePath(),
                      QString::number(program.lastModified().toMSecsSinceEpoch()),
                      sha256Hex(contentsOf(init.folder + u"/.terraform/terraform.tfstate"_s))};
    for (const QString &name : init.environment.keys()) {
        if (name.startsWith("TF_"_L1) && !name.startsWith("TF_VAR_"_L1))
            facts.append(name + u'=' + init.environment.value(name));
    }
    for (const QString &path : planInputs(init.folder))
        facts += path.endsWith(".hcl"_L1) ? QStringList{sha256Hex(contentsOf(path))}
                                          : matchesIn(path, declarations).split(u'\n');
    // Providers are links into a cache, which may have been cleared.
    QDirIterator providers(init.folder + u"/.terraform/providers"_s, QDir::Files,
                           QDirIterator::Subdirectories | QDirIterator::FollowSymlinks);
    while (providers.hasNext()) {
        if (const QFileInfo file = providers.nextFileInfo(); file.isExecutable())
            facts.append(file.filePath());
    }
    facts.removeIf([](const QString &fact) {
        return fact.isEmpty() || fact.startsWith("resource \"terraform_data\""_L1);
    });
    facts.replaceInStrings(paths.used, paths.original);
    const QString whole = sha256Hex(facts.join(u'\n').toUtf8());
    facts.removeIf([](const QString &fact) { return fact.startsWith("module "_L1); });
    for (QString &fact : facts)
        fact = fact.simplified(); // the alignment of `source` follows its neighbors
    facts.removeDuplicates();
    facts.sort();
    return QString(sha256Hex(facts.join(u'\n').toUtf8()) + u'\n' + whole).toLatin1();
}

QString requiredProviders(const QString &folder)
{
    static const QRegularExpression block(uR"(required_providers \{.*?\n  \})"_s,
                                          QRegularExpression::DotMatchesEverythingOption);
    QString found;
    for (const QFileInfo &file : QDir(folder).entryInfoList({u"*-generation.tf"_s}, QDir::Files))
        found += matchesIn(file.filePath(), block);
    return found;
}

} // namespace

bool isInitialized(const process::Command &init, const ProjectPaths &paths)
{
    return contentsOf(init.folder + initStampFile) == initStamp(init, paths);
}

bool lacksOnlyModuleCalls(const process::Command &init, const ProjectPaths &paths)
{
    return contentsOf(init.folder + initStampFile).split('\n').first() ==
           initStamp(init, paths).split('\n').first();
}

void markInitialized(const process::Command &init, const ProjectPaths &paths)
{
    // Without the stamp, the next run initializes again.
    if (QFileInfo(init.folder + u"/.terraform"_s).isDir())
        std::ignore = files::replaceFile(init.folder + initStampFile, initStamp(init, paths));
}

void forgetInitialized(const QString &folder)
{
    QFile::remove(folder + initStampFile);
}

void shareLockFile(const QString &sibling, const QString &folder)
{
    const QString lock = u"/.terraform.lock.hcl"_s;
    // A lock file that is missing after an earlier init was deleted in order to upgrade.
    if (!sibling.isEmpty() && !QFileInfo::exists(folder + u"/.terraform"_s) &&
        requiredProviders(sibling) == requiredProviders(folder))
        QFile::copy(sibling + lock, folder + lock); // never overwrites
}

} // namespace csis::runs
