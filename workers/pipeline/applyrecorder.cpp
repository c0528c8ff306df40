// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/applyrecorder.h"

#include "core/aws/addresses.h"
#include "core/base/remedies.h"
#include "core/gate/planfile.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/catchup.h"
#include "core/lifecycle/rootname.h"
#include "core/meta/applied.h"
#include "core/terraform/backendstateless.h"
#include "workers/files/atomic.h"
#include "workers/instances/instanceupdater.h"
#include "workers/runs/machines.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// It has the run ID, and then a line for each empty volume that the plan creates.
constexpr auto applyMarker = "/.csis-applying"_L1;
// OpenTofu leaves this file when the backend does not accept the new state.
constexpr auto unsavedState = "/errored.tfstate"_L1;

} // namespace

ApplyRecorder::ApplyRecorder(Checkout &checkout, const Observation &seen, const Decisions &decisions,
                             const lifecycle::Root &root)
    : m_checkout(checkout), m_decisions(decisions), m_root(root),
      m_folder(QDir(checkout.request.root)
                   .filePath(targetPath(checkout.request.target,
                                        u"_private/%1/%2/%3"_s.arg(root.lifecycle, root.name, root.phase)))),
      m_backend(checkout.session, checkout.inputsOf(root), seen.backends, checkout.request.lockTimeoutSeconds,
                checkout.request.migrateState.contains(root.name)),
      m_account(seen.accounts.value(root.runtime)), m_commit(seen.commit)
{
}

// OpenTofu inherits the lock, so it is held until the apply has ended even when this program is killed.
Result<void> ApplyRecorder::lock()
{
    if (m_lock)
        return {};
    QDir().mkpath(m_folder);
    Result<process::FileLock> lock =
        process::FileLock::take(m_folder + u"/.csis-apply.lock"_s, m_checkout.request.recordsTimeoutMs);
    if (!lock)
        return failure(lock.error().id, tr("Another run is still applying %1: %2")
                                            .arg(lifecycle::shownName(m_checkout.emitted(), m_root.name),
                                                 lock.error().message));
    lock->bequeath();
    m_lock.emplace(std::move(*lock));
    return {};
}

Result<void> ApplyRecorder::acquire()
{
    return lock().and_then([this] { return m_backend.acquire(); });
}

Result<void> ApplyRecorder::begin(const QStringList &emptyVolumes)
{
    const QStringList lines = QStringList{m_checkout.session.id} + emptyVolumes;
    return lock().and_then(
        [&] { return files::replaceFile(m_folder + applyMarker, lines.join(u'\n').toUtf8()); });
}

bool ApplyRecorder::isUnfinished() const
{
    return QFile::exists(m_folder + applyMarker) || QFile::exists(m_folder + unsavedState);
}

Result<void> ApplyRecorder::recover()
{
    if (!isUnfinished())
        return {};
    if (Result<void> locked = acquire(); !locked)
        return locked;
    const auto unlock = qScopeGuard([this] { close(); });
    m_commit.clear(); // the checkout may have changed since
    m_checkout.session.console.say(
        tr("%1: the last apply did not finish. Recording what it completed; this run plans the rest.")
            .arg(m_root.name));
    if (const QString unsaved = m_folder + unsavedState; QFile::exists(unsaved)) {
        // Without -force, the push is rejected when the backend has a newer or an unrelated state.
        if (const Result<QByteArray> pushed = stateCommand({u"push"_s, unsaved}); !pushed) {
            return failure(pushed.error().id,
                           tr("The last apply of %1 could not save its state, and saving it failed again: "
                              "%2\nThe only copy is %3. Fix the backend, then run again.")
                               .arg(lifecycle::shownName(m_checkout.emitted(), m_root.name),
                                    pushed.error().message, unsaved));
        }
        QFile::rename(unsaved, unsaved + u'.' + m_checkout.session.id);
        m_checkout.session.console.say(
            tr("%1: saved the state that the last apply could not write.").arg(m_root.name));
    }
    // The state may have changes of another checkout, which this one must not record as its own. Nor may it
    // share meta-state that a merge has mixed since. In both cases the update from the backend takes over.
    if (m_backend.followsAnotherCheckout() ||
        (m_backend.refresh() && m_backend.view() &&
         lifecycle::isInconsistent(m_checkout.meta(), m_root, *m_backend.view()))) {
        QFile::remove(m_folder + applyMarker);
        return {};
    }
    const Result<void> recorded = record(Outcome::Partial);
    return m_backend.isOvertaken() ? Result<void>() : recorded;
}

void ApplyRecorder::close()
{
    m_backend.release(QFile::exists(m_folder + applyMarker));
    m_lock.reset();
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
    process::Command command = m_checkout.commandOf(m_root, step);
    command.folder = m_folder;
    Result<process::Captured> result;
    m_checkout.session.runner->providers().run(command, [&](const process::Command &one) {
        result = process::capture(one, timeoutMs);
        return result && result->exitCode == 0;
    });
    if (!result)
        return std::unexpected(result.error());
    if (result->exitCode == 0)
        return result->out;
    return failure(u"state.command"_s, m_checkout.session.conceal(QString::fromUtf8(result->err).trimmed()));
}

std::optional<lifecycle::RootState> ApplyRecorder::readState(Outcome outcome) const
{
    std::optional<lifecycle::RootState> stored = m_backend.view() ? m_backend.view()->state : std::nullopt;
    // Without an apply, only the plan has what its refresh read from AWS.
    if (outcome == Outcome::Unchanged) {
        const auto planned = gate::planMember(contentsOf(m_folder + u"/tfplan"_s), "tfstate")
                                 .and_then(lifecycle::readRootState);
        if (planned && !stored)
            return *planned;
        if (planned && stored)
            stored->modules = planned->modules;
    }
    if (stored)
        return stored;
    const Result<lifecycle::RootState> state = stateCommand({u"pull"_s}).and_then(lifecycle::readRootState);
    if (state)
        return *state;
    m_checkout.session.note(
        Notice::NotRecorded,
        tr("The IDs of the new resources could not be read, so the next run records them. Cause: %1")
            .arg(state.error().message));
    return std::nullopt;
}

lifecycle::AppliedRun ApplyRecorder::describe(Outcome outcome) const
{
    lifecycle::AppliedRun applied;
    applied.occasion = {m_checkout.session.id, recordTime()};
    applied.launchParams = m_decisions.emission.launchParams;
    applied.state = readState(outcome);
    applied.complete = outcome == Outcome::Applied || outcome == Outcome::Unchanged;
    applied.partial = outcome == Outcome::Partial;
    applied.finished = m_finished;
    applied.isShutdown = m_checkout.request.isShutdown && !m_decisions.removals.isEmpty();
    applied.emptyVolumes = QString::fromUtf8(contentsOf(m_folder + applyMarker)).split(u'\n').mid(1);
    applied.account = m_account;
    if (applied.state) {
        QMap<QString, QString> instances;
        for (const model::Instance &instance : m_checkout.emitted().instances)
            instances.insert(instance.name,
                             applied.state->modules.value(aws::moduleAddress(instance.ref())).id);
        // The end of the run reports those that cannot be read.
        applied.launchScripts =
            readLaunchScripts(m_checkout.emitted(), m_checkout.meta(), instances, m_checkout.environment())
                .byId;
    }
    return applied;
}

Result<void> ApplyRecorder::recordPass()
{
    return m_backend.refresh()
        .and_then([this] { return recordLocally(describe(Outcome::Partial)); })
        .and_then([this] { return begin({}); });
}

Result<void> ApplyRecorder::record(Outcome outcome, const std::function<void()> &beforeSharing)
{
    if (QFile::exists(m_folder + unsavedState))
        return failure(
            u"state.unsaved"_s,
            tr("the backend did not accept the new state. It is kept in %1, and the next run saves it.")
                .arg(m_folder + unsavedState));
    const Result<void> read =
        outcome == Outcome::Unchanged ? m_backend.checkUnchanged() : m_backend.refresh();
    if (!read && outcome == Outcome::Unchanged)
        return failure(u"run.stale"_s, read.error().message);
    // The marker stays, so the next run records what the state has by then.
    if (!read && read.error().id == "state.absent"_L1)
        return failure(read.error().id, tr("%1. Apply again from here.").arg(read.error().message));
    if (m_backend.isOvertaken()) {
        QFile::remove(m_folder + applyMarker);
        return failureWith(
            u"run.stale"_s,
            tr("another checkout applied it in the meantime. Run `%1`.").arg(mention(Remedies::sync())),
            {{}, {Remedies::sync()}});
    }
    const lifecycle::AppliedRun applied = describe(outcome);
    m_state = applied.state;
    if (Result<void> recorded = recordLocally(applied); !recorded)
        return recorded;
    beforeSharing();
    // The state that stateless mode builds for an empty plan is not the one that an apply leaves.
    const bool isComparable =
        outcome != Outcome::Unchanged || !m_backend.view() || !m_backend.view()->records;
    const Result<void> shared =
        read.and_then([&] { return share(isComparable ? applied.state : std::nullopt); });
    const Result<void> positioned = recordPosition();
    if (!shared)
        return failure(shared.error().id, tr("meta-state has the result, but the backend's copy for other "
                                             "checkouts does not. Apply again from here. Cause: %1")
                                              .arg(shared.error().message));
    return positioned;
}

Result<void> ApplyRecorder::share(const std::optional<lifecycle::RootState> &state)
{
    const std::optional<lifecycle::SharedRecords> records = m_backend.pendingRecords(state, m_commit);
    return records ? lock().and_then([&] { return m_backend.publish(*records); }) : Result<void>();
}

// The run and the commit stay those of the last apply, because they vouch for a whole configuration.
Result<void> ApplyRecorder::shareBetweenApplies()
{
    const auto unlock = qScopeGuard([this] { close(); });
    if (Result<void> read = m_backend.refresh(); !read || !m_backend.view() || !m_backend.view()->records)
        return read;
    lifecycle::SharedRecords records = *m_backend.view()->records;
    const yaml::Record stored = records.files[meta::file::applied];
    const QString key = u"revoked"_s;
    yaml::Record entry = stored[u"roots"_s][m_root.name];
    const yaml::Record revoked = meta::appliedRoots(m_checkout.meta()).value(m_root.name).raw[key];
    if (!(entry[key] == revoked))
        entry.set(key, revoked);
    const yaml::Record share =
        lifecycle::withNewestAccount(yaml::Record::Map{{u"roots"_s, yaml::Record::Map{{m_root.name, entry}}}},
                                     stored, m_checkout.meta(), m_root.runtime);
    if (share == stored)
        return {};
    if (lifecycle::positionOf(m_checkout.meta(), m_root, *m_backend.view()) != lifecycle::Position::Current)
        return failure(u"run.stale"_s, tr("meta-state is not up to date"));
    records.files.set(meta::file::applied, share);
    ++records.revision;
    return lock().and_then([&] { return m_backend.publish(records); }).and_then([this] {
        return recordPosition();
    });
}

// Writing the shared records gives the state a new serial.
Result<void> ApplyRecorder::recordPosition()
{
    const std::optional<lifecycle::BackendView> &view = m_backend.view();
    if (m_backend.isShared() && !view)
        return {};
    const Result<RecordStore> store = m_checkout.takeRecords();
    if (Result<void> read =
            store.and_then([this](const RecordStore &) { return m_checkout.reloadRecords(); });
        !read)
        return read;
    meta::AppliedRoots roots = meta::appliedRoots(m_checkout.meta());
    const meta::AppliedRoot before = roots.value(m_root.name);
    meta::AppliedRoot &now = roots[m_root.name];
    if (view && view->state) {
        if (view->state->lineage != now.lineage || view->state->serial < now.serial)
            return {};
        now.serial = view->state->serial;
        now.addresses = view->state->addresses;
    }
    now.revision = view ? view->revision() : 0;
    if (now == before)
        return {};
    const yaml::Record file = m_checkout.meta().files.value(meta::file::applied);
    return m_checkout.writeRecords(*store, {{meta::file::applied, meta::encodeApplied(roots, file)}})
        .and_then([this] { return m_checkout.reloadRecords(); });
}

Result<void> ApplyRecorder::recordLocally(const lifecycle::AppliedRun &applied)
{
    const Result<RecordStore> store = m_checkout.takeRecords();
    if (!store)
        return std::unexpected(store.error());
    if (Result<void> read = m_checkout.reloadRecords(); !read)
        return read;
    const lifecycle::Recorded recorded =
        lifecycle::recordApplied(m_checkout.emitted(), m_checkout.meta(), m_root, applied);
    for (const QString &note : recorded.notes)
        m_checkout.session.console.detail(note);
    if (Result<void> written = m_checkout.writeRecords(*store, recorded.files).and_then([this] {
            return m_checkout.reloadRecords();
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
    lifecycle::RunOptions options = m_decisions.options;
    options.lifecycles = {lifecycle::Lifecycle::Storage};
    const lifecycle::Emission emission =
        lifecycle::emitTree(m_checkout.emitted(), m_checkout.meta(), options);
    const lifecycle::EmittedFile *file = emission.file(u"meta-state/storage.yaml"_s);
    return file ? m_checkout.writeRecords(store, {{meta::file::storage, file->bytes}}) : Result<void>();
}

void ApplyRecorder::announceResources(const lifecycle::RootState &state) const
{
    const config::Configuration &configuration = m_checkout.emitted();
    events::Resources found{m_root.name, {}};
    const auto add = [&](const model::Item &item, const QString &part) {
        const lifecycle::StateMachine module = state.modules.value(aws::moduleAddress(item.ref()));
        if (const QString id = module.parts.value(part); !id.isEmpty())
            found.resources.append(
                {item.kind.chopped(1), item.name, m_checkout.session.conceal(id), module.address});
    };
    for (const model::Storage &storage : configuration.storages)
        add(storage, aws::dataAddress(lifecycle::storageFacts(configuration, storage).value(u"type"_s)));
    for (const model::Instance &instance : configuration.instances)
        add(instance, u"aws_instance.this"_s);
    m_checkout.session.events.send(found);
}

} // namespace csis::runs
