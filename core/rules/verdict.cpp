// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/rules/verdict.h"

#include "core/config/inactiveoverlays.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/runscope.h"
#include "core/model/singlefile.h"
#include "core/rules/finish.h"
#include "core/rules/misspelledkeys.h"
#include "core/rules/repeatedproblems.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {

int Verdict::count(Severity severity) const
{
    return int(std::ranges::count(diagnostics, severity, &Diagnostic::severity));
}

QList<Diagnostic> Verdict::allProblems() const
{
    if (overlayProblems.isEmpty())
        return diagnostics;
    QList<Diagnostic> all = diagnostics + overlayProblems;
    std::ranges::stable_sort(all, {}, [](const Diagnostic &one) -> const QString & { return one.where.file; });
    return all;
}

VerdictPtr withAges(const VerdictPtr &verdict, const live::AccountLook &account)
{
    if (!verdict || !verdict->loaded.configuration)
        return nullptr;
    std::shared_ptr<Verdict> aged;
    for (const Diagnostic &one : judgeAccount(*verdict->loaded.configuration, account)) {
        if (one.id != "account.age"_L1)
            continue;
        // Not by its place, which moves from the implied file to csis.yaml.
        const auto same = std::ranges::find_if(verdict->diagnostics, [&](const Diagnostic &old) {
            return old.id == one.id && old.arguments.value(u"runtime"_s) == one.arguments.value(u"runtime"_s);
        });
        if (same == verdict->diagnostics.cend() || same->message == one.message)
            continue; // silenced, or as old as before
        if (!aged)
            aged = std::make_shared<Verdict>(*verdict);
        Diagnostic &shown = aged->diagnostics[same - verdict->diagnostics.cbegin()];
        shown.message = one.message;
    }
    return aged;
}

struct Judge::Memory {
    config::Loader loader;
    lifecycle::PreviewEmitter emitter;
    QMap<QString, QByteArray> recordFiles;
    QMap<QString, QString> texts; ///< by marker, that they were read with
    std::optional<meta::Read> records; ///< of recordFiles

    const meta::Read &read(const QMap<QString, QByteArray> &files, const QMap<QString, QString> &opened)
    {
        const QString folder = u"meta-state/"_s;
        QMap<QString, QByteArray> now;
        for (auto it = files.lowerBound(folder); it != files.cend() && it.key().startsWith(folder); ++it)
            now.insert(now.cend(), it.key(), it.value());
        if (!records || now != recordFiles || opened != texts) {
            records = meta::read(now, opened);
            texts = opened;
            recordFiles = now;
        }
        return *records;
    }
};

Judge::Judge() : m_memory(std::make_unique<Memory>()) {}
Judge::~Judge() = default;

Verdict Judge::judge(const config::SourceTree &tree, const config::LoadOptions &options, const lifecycle::RunOptions &run, const Outside &outside)
{
    Verdict verdict;
    verdict.tree = tree;
    verdict.run = run;
    verdict.loaded = m_memory->loader.load(tree, options);
    verdict.digest = verdict.loaded.configuration->digest;
    verdict.diagnostics = verdict.loaded.diagnostics;
    const auto &opened = verdict.loaded.configuration->opened;
    const meta::Read &records = m_memory->read(tree.files, opened ? opened->texts : QMap<QString, QString>());
    verdict.meta = records.state;
    verdict.diagnostics += records.diagnostics;

    if (verdict.loaded.configuration) {
        const config::Configuration &configuration = *verdict.loaded.configuration;
        const meta::MetaState moved = lifecycle::withDeclaredMoves(configuration, verdict.meta);
        // A run refuses a tree with errors before it writes anything, and the preview is what a run would write. That a
        // key is missing here is no fault of the tree: generated files hold what is encrypted as it is.
        const auto stops = [](const Diagnostic &finding) {
            return finding.severity == Severity::Error && finding.id != "secrets.no-identity"_L1
                && !finding.id.startsWith("account."_L1); // a run asks no account before its plan
        };
        verdict.pending = pending::pendingChanges(configuration, moved, {.omitsUnseen = true});
        const Subject subject{configuration, moved, run.dryRun, tree.files.value(config::stateReportFile), {}, outside.executables.get(),
                              outside.account.get(), nullptr, {}, &verdict.pending, std::ranges::none_of(verdict.diagnostics, stops),
                              config::activeDocuments(verdict.loaded.documents, configuration)};
        verdict.diagnostics += validate(subject);
        if (!subject.loads)
            verdict.pending = {};
        if (std::ranges::none_of(verdict.diagnostics, stops)) {
            verdict.emission = m_memory->emitter.emit(configuration, moved, run);
            verdict.emitted = true;
            verdict.diagnostics += verdict.emission.diagnostics;
            for (const lifecycle::LifecycleEmission &part : std::as_const(verdict.emission.lifecycles)) {
                if (!part.error.isEmpty() && verdict.stopped.isEmpty()) {
                    verdict.stopped = QCoreApplication::translate("csis::rules", "%1 stopped: %2")
                                          .arg(lifecycle::lifecycleName(part.lifecycle), part.error);
                }
            }
        }
        verdict.silenced = finish(verdict.diagnostics, subject, tree.files, subject.documents);
    }
    return verdict;
}

Verdict withoutConsequences(Verdict verdict)
{
    const auto documents = config::activeDocuments(verdict.loaded.documents, *verdict.loaded.configuration);
    if (documents.contains(model::impliedFile))
        dropRepeatedProblems(verdict.diagnostics, documents.value(model::singleFile).root);
    dropConsequencesOfUnknownKeys(verdict.diagnostics, documents);
    return verdict;
}

} // namespace csis::rules
