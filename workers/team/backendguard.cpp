// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/team/backendguard.h"

#include "core/base/names.h"
#include "core/base/placeholders.h"
#include "core/lifecycle/catchup.h"
#include "core/meta/applied.h"
#include "core/terraform/backendstateless.h"
#include "workers/cloud/awsclient.h"
#include "workers/files/atomic.h"
#include "workers/process/aside.h"
#include "workers/runs/machines.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"
#include "workers/team/githistory.h"
#include "workers/team/lockblock.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QScopedValueRollback>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace csis::runs {
namespace {

constexpr auto leaseIsHeld = "stateless.lease"_L1;

} // namespace

lifecycle::Author authorOf(const QString &run, const QString &commit)
{
    return {{run, recordTime()},
            u"%1 on %2"_s.arg(qEnvironmentVariable("USER", u"unknown"_s), QSysInfo::machineHostName()),
            commit};
}

BackendGuard::BackendGuard(RunSession &session, const RootInputs &inputs,
                           const QList<std::shared_ptr<SharedBackend>> &backends, int lockTimeoutSeconds,
                           bool isMigrating)
    : m_session(session), m_inputs(inputs), m_lockTimeoutSeconds(lockTimeoutSeconds),
      m_isMigrating(isMigrating)
{
    for (const auto &backend : backends) {
        if (backend->root().name == m_root.name && backend->root().lifecycle == m_root.lifecycle)
            m_backend = backend;
    }
}

Error BackendGuard::concealed(const Error &error) const
{
    return {error.id, m_session.conceal(error.message)};
}

QString BackendGuard::tokenFile() const
{
    return u"%1/.csis/backends/%2/lease-token"_s.arg(m_inputs.tree.configuration->root,
                                                     superSafeName(m_root.name));
}

QString BackendGuard::leaseProblem()
{
    if (!m_backend) {
        const bool isStateless = !terraform::estateAt(m_root.location).isEmpty();
        return isStateless && m_inputs.tree.target == Target::Cloud ? tr("its backend has no `lease_store`")
                                                                    : QString();
    }
    // Without a question, nobody could act on the answer. acquire() then has this attempt too.
    m_hasSpareAttempt = m_session.settings.applies() && !m_session.settings.asks() && m_backend->hasLocking();
    if (m_hasSpareAttempt)
        return {};
    const Result<void> usable = process::aside([this] {
        return m_backend->leaseStore().and_then([this](const auto &store) {
            if (m_session.settings.applies() && !m_lease)
                return stateless::Lease(store, m_backend->keyPrefix()).probe();
            return store->get(m_backend->keyPrefix() + u"/lease.json"_s).transform([](const auto &) {});
        });
    });
    if (!usable && usable.error().id != leaseIsHeld && !StateLock::in(usable.error().message))
        return concealed(usable.error()).message;
    m_isLeasePromised = true;
    return m_backend->hasLocking() ? QString() : tr("its backend has no state locking; set `use_lockfile`");
}

Result<void> BackendGuard::tryLease()
{
    if (!QFile::exists(tokenFile())) {
        if (Result<void> written = files::replaceFile(tokenFile(), QUuid::createUuid().toByteArray());
            !written)
            return written;
    }
    const auto lost = [&session = m_session, root = m_name] {
        QMetaObject::invokeMethod(
            session.runner.get(),
            [&session, root] {
                session.report(tr("The lease on %1 could not be renewed. Stopping.").arg(root));
                if (!session.stopped()) // a second stop would terminate OpenTofu
                    session.stop();
            },
            Qt::QueuedConnection);
    };
    return m_backend->leaseStore().and_then([&](const auto &store) {
        auto lease = std::make_unique<stateless::Lease>(store, m_backend->keyPrefix(),
                                                        stateless::Lease::defaultDuration,
                                                        QString::fromLatin1(contentsOf(tokenFile())));
        return lease->acquire(lost).transform([&] { m_lease = std::move(lease); });
    });
}

void BackendGuard::outlastLease()
{
    if (m_lockTimeoutSeconds > 0)
        m_lockTimeoutSeconds =
            std::max(m_lockTimeoutSeconds, int((stateless::Lease::defaultDuration + 10s) / 1s));
}

Result<void> BackendGuard::acquire()
{
    if (!m_backend || m_lease || m_hasNoLease)
        return {};
    const QDeadlineTimer deadline{std::chrono::seconds(m_lockTimeoutSeconds)};
    for (bool isFirst = true;; isFirst = false) {
        const Result<void> taken = process::aside([this] { return tryLease(); });
        if (taken)
            return {};
        const Error error = concealed(taken.error());
        if (const std::optional<StateLock> lock = StateLock::in(error.message)) {
            const gate::Block locked = lockBlock(m_name, *lock);
            return failureWith(u"state.locked"_s, locked.message, locked.advice);
        }
        if (error.id != leaseIsHeld && error.id != "state.absent"_L1 && !m_isLeasePromised) {
            if (std::exchange(m_hasSpareAttempt, false))
                continue;
            m_hasNoLease = true;
            events::Note note = events::makeWarning(
                Notice::NoLease,
                tr("Nothing keeps other runs out, because %1 is applied without a lease: %2")
                    .arg(byReader(m_name, tr("this project")), error.message),
                {.arguments = {{u"cause"_s, error.message}}});
            note.isResult = true; // it comes after the approval
            m_session.sendNote(note);
            return {};
        }
        if (error.id != leaseIsHeld || deadline.hasExpired())
            return failure(error.id, u"%1: %2"_s.arg(m_name, error.message));
        if (isFirst)
            m_session.console.say(tr("%1: waiting for up to %2 s. %3")
                                      .arg(m_name, QString::number(m_lockTimeoutSeconds), error.message));
        if (!process::aside([this] { return cloud::waitFor(2s, m_session.stopSource.get_token()); }))
            return failure(u"run.stopped"_s, tr("stopped"));
    }
}

void BackendGuard::release(bool isApplyUnfinished)
{
    if (!m_lease)
        return;
    const Result<void> released = m_lease->release();
    m_lease.reset();
    if (released && !isApplyUnfinished)
        QFile::remove(tokenFile());
}

Result<void> BackendGuard::refresh()
{
    if (!m_backend)
        return {};
    m_view.reset();
    return process::aside([this] { return m_backend->read(); })
        .transform([this](const lifecycle::BackendView &view) { m_view = view; })
        .transform_error([this](const Error &error) {
            return concealed({error.id, tr("Cannot read the backend of %1: %2").arg(m_name, error.message)});
        });
}

bool BackendGuard::isOvertaken() const
{
    return m_view && m_view->revision() > meta::appliedRoots(m_inputs.tree.meta).value(m_root.name).revision;
}

Result<void> BackendGuard::checkUnchanged()
{
    if (!m_backend)
        return {};
    const std::optional<QString> before = m_backend->version();
    if (Result<void> read = refresh(); !read)
        return read;
    // A migration gives the state a new serial. Any other run has a version unless its first read failed.
    const auto isBehind = [this] {
        const auto position = lifecycle::positionOf(m_inputs.tree.meta, m_root, *m_view);
        return position == lifecycle::Position::Behind || position == lifecycle::Position::RolledBack;
    };
    if (!isOvertaken() && (before ? before == m_backend->version() : m_isMigrating || !isBehind()))
        return {};
    return failure(u"run.stale"_s,
                   tr("%1 is not applied: another run changed its backend after this one started. Run again "
                      "to see what changed.")
                       .arg(m_name));
}

Result<void> BackendGuard::checkIdle()
{
    if (!m_backend)
        return {};
    const Result<void> unlocked =
        process::aside([this] { return m_backend->waitForLock(m_session.stopSource.get_token()); });
    if (!unlocked)
        return std::unexpected(concealed(
            {unlocked.error().id, tr("%1 is not applied: %2").arg(m_name, unlocked.error().message)}));
    return checkUnchanged();
}

std::optional<lifecycle::SharedRecords>
BackendGuard::pendingRecords(const std::optional<lifecycle::RootState> &state, const QString &commit) const
{
    const meta::AppliedRoot applied = meta::appliedRoots(m_inputs.tree.meta).value(m_root.name);
    // Meta-state has not recorded a state that is missing, older or of another lineage.
    if (!m_view || applied.lineage.isEmpty() ||
        (m_view->state &&
         (m_view->state->lineage != applied.lineage || m_view->state->serial != applied.serial)))
        return std::nullopt;
    lifecycle::BackendView stored = *m_view;
    if (!stored.state)
        stored.state = state;
    const lifecycle::Author author = authorOf(m_session.id, commit);
    std::optional<lifecycle::SharedRecords> next =
        lifecycle::nextRevision(m_inputs.emitted, m_inputs.tree.meta, m_root, stored, author);
    if (next || commit.isEmpty() || !stored.records ||
        GitHistory({m_inputs.tree.configuration->root}).contains(*stored.records))
        return next;
    // This commit matches what is deployed, so the checkouts that have it are not behind.
    next = stored.records;
    next->advance(author);
    return next;
}

bool BackendGuard::hasPendingRecords(const QString &commit)
{
    const QScopedValueRollback recalled(m_view, m_backend ? m_backend->lastView() : std::nullopt);
    return pendingRecords(std::nullopt, commit).has_value();
}

Result<void> BackendGuard::publish(const lifecycle::SharedRecords &records)
{
    return acquire()
        .and_then([&] { return process::aside([&] { return m_backend->write(records); }); })
        .transform([this](const lifecycle::BackendView &view) { m_view = view; })
        .transform_error([this](const Error &error) { return concealed(error); });
}

} // namespace csis::runs
