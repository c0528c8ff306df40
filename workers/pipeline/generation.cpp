// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/generation.h"

#include "core/base/remedies.h"
#include "core/lifecycle/bakeplan.h"
#include "core/lifecycle/ondisk.h"
#include "core/operations/ephemerals.h"
#include "core/secrets/markers.h"
#include "workers/files/emissionwriter.h"
#include "workers/pipeline/appliedcopies.h"
#include "workers/pipeline/buildlifecycles.h"
#include "workers/pipeline/initstamp.h"
#include "workers/pipeline/testedprovider.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/tools/tool.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// OpenTofu rejects an encrypted number, so such a root module is validated in its decrypted copy.
bool holdsMarkers(const lifecycle::Emission &emission, const lifecycle::Root &root)
{
    return std::ranges::any_of(emission.files, [&](const lifecycle::EmittedFile &file) {
        return file.path.startsWith(root.folder + u'/') &&
               !secrets::markersIn(QByteArrayView(file.bytes)).isEmpty();
    });
}

QList<operations::DrawnAlias> drawAliases(const Checkout &checkout, const RecordStore &store,
                                          lifecycle::RunOptions &options)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    if (!checkout.request.isDryRun()) {
        options.givenUp = operations::givenUp(*checkout.tree().configuration, checkout.meta(), now);
        for (const QString &name : std::as_const(options.givenUp))
            checkout.session.console.say(
                u"Ephemeral instance %1: teardown_after elapsed since its failed verification; tearing down without re-verifying"_s
                    .arg(name));
    }
    const operations::Draw draw =
        operations::drawAliases(*checkout.tree().configuration, checkout.meta(), options,
                                checkout.request.applies(), now.toString(u"yyyy-MM-dd'T'HH:mm:ss'Z'"_s));
    for (const QString &note : draw.notes)
        checkout.session.console.say(note);
    if (draw.drawn.isEmpty())
        return {};
    if (const RecordStore::Written written = store.write(QString(meta::file::aliasPool), draw.pool);
        !written.refused.isEmpty()) {
        checkout.session.console.say(written.refused);
        return {};
    }
    for (const operations::DrawnAlias &one : draw.drawn)
        options.aliases.insert(one.instance, one.alias);
    return draw.drawn;
}

void listSteps(const Checkout &checkout, Decisions &decisions)
{
    QList<events::Step> steps{{.id = u"write"_s,
                               .title = tr("Write the generated files"),
                               .why = tr("Brings the generated files up to date with the configuration.")}};
    for (const lifecycle::Root &root : std::as_const(decisions.emission.roots)) {
        PlannedRoot planned{&root, {}, {root.lifecycle, root.name, root.phase}};
        RootSteps &deferred = planned.deferred;
        deferred.parent.why =
            root.mayApply
                ? tr("The configuration allows it to be applied.")
                : tr("The configuration does not allow it to be applied, so it stops after the gate.");
        if (!root.dependsOn.isEmpty())
            deferred.parent.why += u' ' + tr("It reads the state of %1.").arg(root.dependsOn.join(u", "_s));
        for (const lifecycle::Step &step : root.generation)
            planned.generation.append(deferred.describe(step, checkout.commandOf(root, step)));
        for (const lifecycle::Step &step : root.deferred)
            deferred.steps.append(deferred.describe(step, checkout.commandOf(root, step)));
        if (checkout.request.plans())
            steps += deferred.announced();
        else if (!checkout.request.noTool)
            steps << deferred.parent
                  << QList<events::Step>(planned.generation.begin(), planned.generation.end());
        decisions.roots.append(planned);
    }
    checkout.session.events.send(events::StepsPlanned{steps + buildLifecycleSteps(checkout)});
}

StageResult emitFiles(const Checkout &checkout, const lifecycle::RunOptions &options, Decisions &decisions)
{
    decisions.emission = lifecycle::emitTree(checkout.emitted(), checkout.meta(), options);
    for (const Diagnostic &diagnostic : std::as_const(decisions.emission.diagnostics)) {
        checkout.session.events.send(diagnostic);
        const QString text = formatDiagnostic(diagnostic);
        diagnostic.severity == Severity::Error ? checkout.session.console.detail(text)
                                               : checkout.session.console.say(text);
    }
    for (const QString &note : std::as_const(decisions.emission.notes))
        checkout.session.console.detail(note);
    for (const lifecycle::LifecycleEmission &one : std::as_const(decisions.emission.lifecycles)) {
        lifecycle::Summary::Part &summary =
            decisions.parts.emplaceBack(lifecycle::lifecycleName(one.lifecycle));
        summary.status = one.error.isEmpty() ? u"generated"_s : u"failed"_s;
        summary.error = one.error;
        summary.deferredCommands = one.deferredCommands;
        summary.runnerScript = one.runnerScript.isEmpty() ? QString() : checkout.path(one.runnerScript);
        if (!one.error.isEmpty())
            checkout.session.fail(one.error);
    }
    if (!checkout.session.error.isEmpty() || hasErrors(decisions.emission.diagnostics))
        return checkout.session.fail(tr("Generation failed"));
    for (const QString &name : std::as_const(checkout.request.migrateState)) {
        if (std::ranges::find(decisions.emission.roots, name, &lifecycle::Root::name) ==
            decisions.emission.roots.end())
            return checkout.session.fail(
                tr("--migrate-state: '%1' is not a root module of this run").arg(name));
    }
    if (!checkout.request.onlyBuilders.isEmpty() && decisions.emission.roots.isEmpty())
        return checkout.session.fail(
            tr("The builder %1 has no root module in this run. Check that it has entries, and "
               "that the run includes its lifecycle and its runtime.")
                .arg(checkout.request.onlyBuilders.first()));
    decisions.bakePlan = lifecycle::bakePlan(*checkout.tree().configuration, checkout.meta(), options);
    for (const auto &[series, action] : decisions.bakePlan.asKeyValueRange())
        checkout.session.console.detail(u"bake plan: %1: %2"_s.arg(series, action));
    if (checkout.request.namesBaseImage && !options.dryRun) {
        if (const QStringList due =
                lifecycle::dueBuilds(*checkout.tree().configuration, checkout.meta(), options).keys();
            !due.isEmpty())
            return checkout.session.fail(
                failureWith({}, {tr("These images must be baked first: %1.").arg(due.join(u", "_s)),
                                 {Remedies::bake()}})
                    .error());
    }
    listSteps(checkout, decisions);
    return StageResult::Done;
}

// A plan does not rewrite a file only to put its own run ID in it.
void keepUnchangedFiles(const Checkout &checkout, lifecycle::Emission &emission)
{
    for (lifecycle::EmittedFile &file : emission.files) {
        const QString path = file.path.startsWith("meta-state/"_L1)
                                 ? targetPath(checkout.request.target, file.path)
                                 : file.path;
        const QByteArray onDisk = contentsOf(checkout.path(path));
        if (onDisk.isEmpty() || !lifecycle::differsOnlyInRun(file, onDisk))
            continue;
        file.bytes = onDisk;
    }
}

StageResult writeFiles(const Checkout &checkout, lifecycle::Emission &emission)
{
    const PlannedStep write{{.id = u"write"_s, .title = tr("Write the generated files")}};
    QElapsedTimer clock;
    clock.start();
    checkout.session.runner->begin(write);
    if (checkout.request.keepsMetaState()) {
        for (const lifecycle::EmittedFile &file : std::exchange(emission.files, {})) {
            if (!file.path.startsWith("meta-state/"_L1))
                emission.files.append(file);
        }
    }
    if (checkout.request.stopsAtGate())
        keepUnchangedFiles(checkout, emission);
    Result<QList<files::WrittenFile>> written =
        files::writeEmission(checkout.request.root, emission, targetPath(checkout.request.target, {}));
    if (!written) {
        checkout.session.runner->end(write, 1, clock.elapsed(), written.error().message);
        return checkout.session.fail(written.error());
    }
    if (checkout.request.isSpeculative())
        written->clear(); // no file of the project has changed
    events::FilesWritten list;
    for (const files::WrittenFile &file : *written)
        list.files.append({file.path, file.digest, file.state});
    checkout.session.events.send(list);
    checkout.session.runner->end(write, 0, clock.elapsed());
    for (const files::WrittenFile &file : *written) {
        if (file.path.startsWith(targetPath(checkout.request.target, u"meta-state/"_s)) &&
            file.state != "same"_L1)
            checkout.session.events.send(events::RecordWritten{file.path, file.oldDigest, file.digest});
    }
    for (auto bind = emission.firstBinds.cbegin(); bind != emission.firstBinds.cend(); ++bind) {
        checkout.session.console.detail(
            checkout.request.isDryRun()
                ? tr("First bind: instance %1 would bind to build %2 (series head; dry run)")
                      .arg(bind.key(), *bind)
                : tr("First bind: instance %1 -> build %2 (series head)").arg(bind.key(), *bind));
    }

    return StageResult::Done;
}

} // namespace

StageResult generate(Checkout &checkout, const PowerStates &power, Decisions &decisions)
{
    const Result<RecordStore> store = checkout.takeRecords();
    if (const Result<void> read =
            store.and_then([&](const RecordStore &) { return checkout.reloadRecords(); });
        !read)
        return checkout.session.fail(read.error());
    lifecycle::RunOptions options = decisions.options;
    options.stoppedTypes = power.stoppedTypes;
    decisions.aliases = drawAliases(checkout, *store, options);
    const StageResult emitted = emitFiles(checkout, options, decisions);
    return checkout.session.goesOn(emitted) ? writeFiles(checkout, decisions.emission) : emitted;
}

StageResult checkTools(const Checkout &checkout, const QList<lifecycle::Root> &roots)
{
    QSet<QString> missing;
    for (const lifecycle::Root &root : roots) {
        const QString &binary = root.tool;
        if (binary.isEmpty() || missing.contains(binary) ||
            process::resolveProgram(binary, checkout.environment()))
            continue;
        const QString sentence = live::missingBinary(binary);
        checkout.session.console.say(sentence);
        checkout.session.fail(sentence);
        missing.insert(binary);
    }
    return missing.isEmpty() ? StageResult::Done : StageResult::Failed;
}

StageResult validateFiles(const Checkout &checkout, Decisions &decisions)
{
    TestedProvider provider(checkout);
    QHash<QString, QString> initialized; // the latest folder of each tool
    for (const PlannedRoot &planned : std::as_const(decisions.roots)) {
        const bool isOpened = holdsMarkers(decisions.emission, *planned.root);
        bool reads = false; // the steps before `init` change the generated files
        for (PlannedStep step : planned.generation) {
            if (checkout.session.stopped())
                return StageResult::Stopped;
            if (checkout.request.noTool) {
                checkout.session.runner->skip(step, tr("--no-tool"));
                continue;
            }
            reads = reads || step.kind == lifecycle::StepKind::Init;
            if (reads && isOpened) {
                const Result<QString> mirror = checkout.workingCopy(*planned.root);
                if (!mirror) {
                    checkout.session.runner->skip(step, mirror.error().message);
                    return checkout.session.fail(u"materialize: "_s + mirror.error().message);
                }
                step.process.folder = *mirror;
            }
            if (step.kind == lifecycle::StepKind::Init)
                shareLockFile(std::exchange(initialized[planned.root->tool], step.process.folder),
                              step.process.folder);
            provider.prefer(step, *planned.root);
            if (checkout.session.runner->run(step).ok())
                continue;
            std::ranges::find(decisions.parts, planned.root->lifecycle, &lifecycle::Summary::Part::lifecycle)
                ->status = u"failed"_s;
            return checkout.session.stopped()
                       ? StageResult::Stopped
                       : checkout.session.fail(tr("[%1] after-phase hooks failed for %2")
                                                   .arg(planned.root->lifecycle, planned.root->phase));
        }
    }
    return StageResult::Done;
}

// The files were generated from meta-state as it was before the apply, with the requests that are now carried
// out.
StageResult regenerate(Checkout &checkout, const Decided &decided, const QStringList &appliedRoots)
{
    if (std::ranges::none_of(decided.emission.roots, &lifecycle::Root::mayApply))
        return StageResult::Done;
    lifecycle::RunOptions options = decided.options;
    options.migrateState.clear();
    options.allowedChanges.clear();
    options.leftovers.clear();
    options.allowRemovals = 0;
    const Result<RecordStore> store = checkout.takeRecords();
    const auto written =
        store.and_then([&](const RecordStore &) { return checkout.reloadRecords(); }).and_then([&] {
            lifecycle::Emission emission = lifecycle::emitTree(checkout.emitted(), checkout.meta(), options);
            // Ephemeral instances are gone, and are listed again only by the run that launches them.
            if (std::ranges::any_of(checkout.emitted().instances, &model::Instance::ephemeral)) {
                for (const lifecycle::EmittedFile &file : std::exchange(emission.files, {})) {
                    if (file.path != "meta-state/launch-params.yaml"_L1)
                        emission.files.append(file);
                }
            }
            keepAppliedCopies(checkout, emission, appliedRoots);
            return files::writeEmission(checkout.request.root, emission,
                                        targetPath(checkout.request.target, {}));
        });
    return written ? StageResult::Done
                   : checkout.session.report(
                         tr("Everything was applied, but the generated files could not be updated: %1")
                             .arg(written.error().message));
}

void returnAliases(const Checkout &checkout, const QList<operations::DrawnAlias> &drawn)
{
    if (drawn.isEmpty())
        return;
    const Result<RecordStore> store = checkout.takeRecords();
    if (!store) {
        checkout.session.console.say(store.error().message);
        return;
    }
    const meta::MetaState now = store->read().state;
    const RecordStore::Written written = store->write(
        QString(meta::file::aliasPool), operations::withReturned(now, drawn, checkout.session.id));
    if (!written.refused.isEmpty())
        checkout.session.console.say(written.refused);
    else if (written.changed)
        checkout.session.console.say(tr("unused aliases were returned to the pool"));
}

} // namespace csis::runs
