// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/runs/applyrecorder.h"

#include "core/aws/addresses.h"
#include "core/gate/planfile.h"
#include "core/terraform/backendstateless.h"
#include "workers/files/atomic.h"
#include "workers/runs/machines.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto applyMarker = "/.csis-applying"_L1;
// OpenTofu leaves this file when the backend does not accept the new state.
constexpr auto unsavedState = "/errored.tfstate"_L1;

} // namespace

ApplyRecorder::ApplyRecorder(RunContext &context, const lifecycle::Root &root)
    : m_context(context), m_root(root),
      m_folder(QDir(context.request.root)
                   .filePath(targetPath(context.request.target,
                                        u"_private/%1/%2/%3"_s.arg(root.lifecycle, root.name, root.phase))))
{
}

// OpenTofu inherits the lock, so it is held until the apply has ended even when this program is killed.
Result<void> ApplyRecorder::lock()
{
    if (m_lock)
        return {};
    Result<process::FileLock> lock =
        process::FileLock::take(m_folder + u"/.csis-apply.lock"_s, m_context.request.recordsTimeoutMs);
    if (!lock)
        return failure(lock.error().id,
                       tr("Another run is still applying %1: %2").arg(m_root.name, lock.error().message));
    lock->bequeath();
    m_lock.emplace(std::move(*lock));
    return {};
}

Result<void> ApplyRecorder::begin()
{
    return lock().and_then(
        [this] { return files::replaceFile(m_folder + applyMarker, m_context.summary.runId.toUtf8()); });
}

Result<void> ApplyRecorder::recover()
{
    if (!QFile::exists(m_folder + applyMarker) && !QFile::exists(m_folder + unsavedState))
        return {};
    if (Result<void> locked = lock(); !locked)
        return locked;
    m_context.console.say(
        tr("%1: the last apply did not finish. Recording what it completed; this run plans the rest.")
            .arg(m_root.name));
    if (const QString unsaved = m_folder + unsavedState; QFile::exists(unsaved)) {
        // Without -force, the push is rejected when the backend has a newer or an unrelated state.
        if (const Result<QByteArray> pushed = stateCommand({u"push"_s, unsaved}); !pushed) {
            return failure(pushed.error().id,
                           tr("The last apply of %1 could not save its state, and saving it failed again: "
                              "%2\nThe only copy is %3. Fix the backend, then run again.")
                               .arg(m_root.name, pushed.error().message, unsaved));
        }
        QFile::rename(unsaved, unsaved + u'.' + m_context.summary.runId);
        m_context.console.say(
            tr("%1: saved the state that the last apply could not write.").arg(m_root.name));
    }
    return record(Outcome::Partial);
}

void ApplyRecorder::discardTemporaryState() const
{
    if (!QFile::exists(m_folder + applyMarker))
        QDir(m_folder).remove(terraform::statelessStateFile);
}

// A state holds secrets, so the output goes into no log.
Result<QByteArray> ApplyRecorder::stateCommand(const QStringList &arguments) const
{
    constexpr int timeoutMs = 300000;
    lifecycle::Step step = m_root.generation.last(); // `validate`, between the executable's own arguments
    const qsizetype verb = step.arguments.indexOf(u"validate"_s);
    step.arguments =
        step.arguments.first(verb) + QStringList{u"state"_s} + arguments + step.arguments.sliced(verb + 1);
    process::Command command = m_context.commandOf(m_root, step);
    command.folder = m_folder;
    Result<process::Captured> result;
    m_context.runner->providers().run(command, [&](const process::Command &one) {
        result = process::capture(one, timeoutMs);
        return result && result->exitCode == 0;
    });
    if (!result)
        return std::unexpected(result.error());
    if (result->exitCode == 0)
        return result->out;
    return failure(u"state.command"_s, m_context.conceal(QString::fromUtf8(result->err).trimmed()));
}

std::optional<lifecycle::RootState> ApplyRecorder::readState(Outcome outcome) const
{
    if (outcome == Outcome::Unchanged) {
        if (auto planned = gate::planMember(contentsOf(m_folder + u"/tfplan"_s), "tfstate")
                               .and_then(lifecycle::readRootState))
            return *planned;
    }
    const Result<lifecycle::RootState> state = stateCommand({u"pull"_s}).and_then(lifecycle::readRootState);
    if (state)
        return *state;
    m_context.console.say(tr("%1: cannot read the state (%2). The next run records the resource IDs.")
                              .arg(m_root.name, state.error().message));
    return std::nullopt;
}

Result<void> ApplyRecorder::record(Outcome outcome)
{
    const auto unlock = qScopeGuard([this] { m_lock.reset(); });
    if (QFile::exists(m_folder + unsavedState))
        return failure(
            u"state.unsaved"_s,
            tr("the backend did not accept the new state. It is kept in %1, and the next run saves it.")
                .arg(m_folder + unsavedState));
    lifecycle::AppliedRun applied;
    applied.occasion = {m_context.summary.runId, recordTime()};
    for (const auto &[instance, declared] : m_context.emission.launchParams.all())
        applied.launchParams.insert(instance, *declared);
    applied.state = readState(outcome);
    applied.complete = outcome == Outcome::Applied || outcome == Outcome::Unchanged;
    applied.partial = outcome == Outcome::Partial;
    applied.account = m_context.accounts.value(m_root.runtime);

    const Result<RecordStore> store = m_context.takeRecords();
    if (!store)
        return std::unexpected(store.error());
    if (Result<void> read = m_context.reloadRecords(); !read)
        return read;
    const lifecycle::Recorded recorded =
        lifecycle::recordApplied(*m_context.emitted, m_context.tree.meta, m_root, applied);
    for (const QString &note : recorded.notes)
        m_context.console.detail(note);
    if (Result<void> written = m_context.writeRecords(*store, recorded.files).and_then([this] {
            return m_context.reloadRecords();
        });
        !written)
        return written;
    if (applied.state) {
        QFile::remove(m_folder + applyMarker);
        announceResources(*applied.state);
    }
    return recorded.files.contains(meta::file::storageState) ? writeReadModel(*store) : Result<void>();
}

Result<void> ApplyRecorder::writeReadModel(const RecordStore &store)
{
    lifecycle::RunOptions options = m_context.options();
    options.lifecycles = {lifecycle::Lifecycle::Storage};
    const lifecycle::Emission emission =
        lifecycle::emitTree(*m_context.emitted, m_context.tree.meta, options);
    const lifecycle::EmittedFile *file = emission.file(u"meta-state/storage.yaml"_s);
    return file ? m_context.writeRecords(store, {{meta::file::storage, file->bytes}}) : Result<void>();
}

void ApplyRecorder::announceResources(const lifecycle::RootState &state) const
{
    const config::Configuration &configuration = *m_context.emitted;
    events::Resources found{m_root.name, {}};
    const auto add = [&](const model::Item &item, const QString &part) {
        const lifecycle::StateMachine module = state.modules.value(aws::moduleAddress(item.ref()));
        if (const QString id = module.parts.value(part); !id.isEmpty())
            found.resources.append({item.kind.chopped(1), item.name, m_context.conceal(id), module.address});
    };
    for (const model::Storage &storage : configuration.storages)
        add(storage, aws::dataAddress(lifecycle::storageFacts(configuration, storage).value(u"type"_s)));
    for (const model::Instance &instance : configuration.instances)
        add(instance, u"aws_instance.this"_s);
    m_context.events.send(found);
}

} // namespace csis::runs
