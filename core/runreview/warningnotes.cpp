// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/runreview/warningnotes.h"

#include "core/base/problemfolding.h"
#include "core/events/notices.h"
#include "core/rules/reviewwarnings.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace csis::runreview {

QList<events::Note> notesWithWarnings(const QList<Diagnostic> &warnings, QList<events::Note> notes)
{
    const QString rule = u"rule"_s;
    QSet<QString> announced; // the rules whose warnings the run has also sent as notes
    for (const events::Note &note : std::as_const(notes))
        announced.insert(note.arguments.value(rule));
    QList<Diagnostic> shown;
    QSet<QString> messages;
    QSet<QString> shownRules;
    int others = 0;
    for (const Diagnostic &warning : warnings) {
        if (messages.contains(warning.message))
            continue;
        messages.insert(warning.message);
        if (rules::isUnrelatedWarning(warning) && !announced.contains(warning.id)) {
            ++others;
        } else {
            shown.append(warning);
            shownRules.insert(warning.id);
        }
    }
    QList<events::Note> all;
    for (const Diagnostic &line : ProblemFolding::lines(shown))
        all.append(
            events::makeNote(events::Notice::Validation, line.message,
                             {.arguments = {{rule, line.id}},
                              .advice = {line.advice.sentenceOr(line.message), line.advice.remedies}}));
    notes.removeIf([&](const events::Note &note) {
        return messages.contains(note.message) || shownRules.contains(note.arguments.value(rule));
    });
    all += notes;
    if (others > 0)
        all.append(events::makeNote(
            events::Notice::Validation,
            QCoreApplication::translate(
                "csis::runreview", "Warnings about parts of the project that this run does not change: %1.")
                .arg(others)));
    return all;
}

} // namespace csis::runreview
