// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/problemtext.h"

#include "app/cli/console.h"
#include "core/base/printable.h"
#include "core/base/problemfolding.h"
#include "core/secrets/publicsafe.h"
#include "workers/files/diskfiles.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::cli {

QString problemText(const Diagnostic &problem, const QString &project)
{
    constexpr qsizetype widest = 160;
    QString text = formatDiagnostic(problem);
    if (problem.where.file.isEmpty() || problem.severity == Severity::Info ||
        problem.id.startsWith("secrets."_L1))
        return printable(text);
    const auto number = problem.where.range.begin.line;
    const QByteArray file =
        files::DiskFiles().read(QDir(project).filePath(problem.where.file)).value_or(QByteArray());
    const QString line = QString::fromUtf8(file.split('\n').value(number)).remove(u'\r');
    // The message leaves out a secret that was written in plaintext, and so must its line.
    static const QRegularExpression secretLike(
        uR"((?i)secret|pass|token|credential|authorization|userdata|\w=|://[^/ ]*@)"_s);
    if (!line.trimmed().isEmpty() && !line.contains(secretLike) &&
        secrets::PublicSafe::hardLeaks({}, line.toUtf8()).isEmpty())
        text += u"\n%1 | "_s.arg(number + 1, 5) +
                (line.size() > widest ? QString(line.first(widest) + u'…') : line);
    return printable(text);
}

void printProblems(const QList<Diagnostic> &problems, const QString &project, bool mayFold)
{
    const QList<Diagnostic> lines = mayFold ? ProblemFolding::lines(problems) : problems;
    for (const Diagnostic &one : lines)
        complain(problemText(one, project));
    if (lines.size() < problems.size())
        complain(QCoreApplication::translate("csis::cli", "Use --verbose to list all %1 problems.")
                     .arg(problems.size()));
}

} // namespace csis::cli
