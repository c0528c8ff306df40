// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/live/shownproblems.h"

#include "core/pending/changetext.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace csis::live {
namespace {

void foldPendingUpdates(rules::Verdict &verdict)
{
    using pending::ChangeText;
    QHash<QStringList, QStringList> instancesByRevoked;
    for (const pending::Pending &item : std::as_const(verdict.pending.items)) {
        if (item.inside.isLive && !item.inside.revoked.isEmpty() && !item.waitsForStart())
            instancesByRevoked[item.inside.revoked].append(item.name);
    }
    for (Diagnostic &problem : verdict.diagnostics) {
        const QString instance = problem.arguments.value(u"instance"_s);
        for (const auto &[revoked, instances] : instancesByRevoked.asKeyValueRange()) {
            if (problem.id != "instance.pending"_L1 || !instances.contains(instance))
                continue;
            problem.message = ChangeText::tr("Until you apply, access to %1 is not yet revoked for %2.")
                                  .arg(ChangeText::list(instances), ChangeText::list(revoked));
            if (instance != instances.first())
                problem.severity = Severity::Info;
        }
    }
    verdict.diagnostics.removeIf([](const Diagnostic &problem) {
        return problem.id == "instance.pending"_L1 && problem.severity == Severity::Info;
    });
}

} // namespace

rules::Verdict withShownProblems(rules::Verdict verdict)
{
    verdict = rules::withoutConsequences(std::move(verdict));
    foldPendingUpdates(verdict);
    if (!verdict.emitted) {
        const auto first = std::ranges::find(verdict.diagnostics, Severity::Error, &Diagnostic::severity);
        verdict.stopped = first == verdict.diagnostics.end()
                              ? QCoreApplication::translate("csis::rules", "The tree could not be read.")
                              : QCoreApplication::translate("csis::rules", "Stopped by %1: %2")
                                    .arg(first->id, first->message);
    }
    return verdict;
}

} // namespace csis::live
