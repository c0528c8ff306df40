// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/closinglines.h"

#include "app/cli/console.h"
#include "core/base/printable.h"
#include "core/base/text.h"
#include "workers/process/hints.h"

using namespace Qt::StringLiterals;

namespace csis::cli {
namespace {

// Empty for a remedy that is an edit.
QString commandOfRemedy(const Remedy &remedy, const QStringList &arguments)
{
    if (remedy.arguments.isEmpty())
        return {};
    if (remedy.kind == Remedy::Kind::Command || remedy.kind == Remedy::Kind::Bootstrap)
        return process::hints().command(remedy.arguments);
    QString line = u"cs-image-system"_s;
    for (const QString &word : arguments + remedy.arguments)
        line += u' ' + shellQuote(word);
    return line;
}

QStringList reasonsOfBlock(const runreview::RunBlock &block)
{
    if (block.isFailure() && !block.step.isEmpty())
        return {block.title};
    QStringList reasons = block.reasons;
    for (qsizetype i = 0; i < block.rules.size(); ++i)
        reasons[i] += u" [%1]"_s.arg(block.rules.at(i));
    return reasons;
}

} // namespace

QStringList closingLines(const runreview::Review &review, const QStringList &arguments)
{
    constexpr qsizetype most = 8;
    QStringList reasons;
    QStringList steps;
    for (const runreview::RunBlock &block : review.blocks) {
        reasons += reasonsOfBlock(block);
        steps += block.advice;
        for (const runreview::Remedy &remedy : block.remedies) {
            if (const QString command = commandOfRemedy(remedy, arguments); !command.isEmpty())
                steps.append(u"%1: `%2`"_s.arg(remedy.title, command));
        }
    }
    if (steps.isEmpty() && !reasons.isEmpty())
        steps.append(tr("Fix the cause and run again."));
    steps.removeDuplicates();
    QStringList lines;
    for (const QString &reason : reasons.mid(0, most))
        lines.append(tr("Reason: %1").arg(printable(reason)));
    if (reasons.size() > most)
        lines.append(tr("There are more reasons above."));
    for (const QString &step : steps.mid(0, most))
        lines.append(tr("Next: %1").arg(printable(step)));
    return lines;
}

} // namespace csis::cli
