// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands/answers.h"

#include "app/cli/console.h"
#include "core/events/codec.h"
#include "core/secrets/identities.h"
#include "workers/process/hints.h"
#include "workers/runs/events.h"

using namespace Qt::StringLiterals;

namespace csis::cli {

int tell(const GlobalOptions &global, const runs::CommandAnswer &answer, QJsonObject document)
{
    document.insert(u"exit"_s, answer.exit);
    document.insert(u"text"_s, (answer.out + answer.err).join(u'\n'));
    if (!answer.advice.isEmpty())
        document.insert(u"advice"_s, events::toJson(answer.advice));
    if (!answer.option.isEmpty())
        document.insert(u"option"_s, answer.option);
    if (!answer.outcome.isEmpty())
        document.insert(u"outcome"_s, answer.outcome);
    // One of Studio's dialogs shows these lines as they are.
    const bool isForStudio = !global.json && process::hints().isForStudio;
    if (global.json)
        printJson(document);
    else if (!answer.out.isEmpty())
        printLine(answer.out.join(u'\n'));
    for (const QString &line : isForStudio && !answer.advice.sentence.isEmpty() ? QStringList{answer.advice.sentence} : answer.err)
        complain(isForStudio ? withoutCodeMarks(line) : line);
    return answer.exit;
}

bool lacksIdentity(const QList<Diagnostic> &found)
{
    bool lacks = false;
    for (const Diagnostic &one : found) {
        if (one.severity != Severity::Error)
            continue;
        lacks = true;
        if (!secrets::isAboutIdentities(one.id))
            return false;
    }
    if (!lacks)
        return false;
    for (const Diagnostic &one : found) {
        if (one.severity == Severity::Error)
            complain(u"the configuration cannot load: "_s + one.message);
    }
    return true;
}

} // namespace csis::cli
