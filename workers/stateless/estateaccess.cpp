// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateless/estateaccess.h"

#include "workers/process/aside.h"
#include "workers/runs/targetkind.h"
#include "workers/store/say.h"

using namespace Qt::StringLiterals;

namespace csis::stateless {

using process::aside;

EstateAccess::EstateAccess(const EstateRequest &request, Reporter reporter)
    : m_request(request), m_reporter(std::move(reporter))
{
}

Result<void> EstateAccess::openStore(const QList<ProviderPlace> &places)
{
    const ProviderPlace provider = *std::ranges::min_element(places, {}, &ProviderPlace::alias);
    if (m_store || m_request.records.isEmpty() || !provider.isKnown)
        return {};
    const auto store = aside([&] {
        return RecordStore::open(m_request.records, provider, m_request.environment, m_request.attempts);
    });
    if (!store)
        return std::unexpected(store.error());
    m_store = *store;
    if (!m_request.takesLease)
        return {};
    const auto lost = [this] {
        m_reporter.say(say("The lease on this estate could not be renewed. Stopping."));
        Q_EMIT leaseLost();
    };
    m_lease = std::make_unique<Lease>(m_store, m_request.estate);
    return m_lease->acquire([this, lost] { QMetaObject::invokeMethod(this, lost, Qt::QueuedConnection); });
}

Result<QString> EstateAccess::lock()
{
    const auto waiting = [this] {
        m_reporter.say(say("Waiting for another run of this estate on this computer"));
    };
    // No real run waits for a speculative plan.
    const QString key =
        m_request.estate +
        (m_request.environment.contains(runs::speculativeVariable) ? u"/speculative"_s : QString());
    return aside([&] { return Scratch::make(key, waiting, m_stop.get_token()); })
        .transform([this](Scratch scratch) { return m_scratch.emplace(std::move(scratch)).path(); });
}

Result<void> EstateAccess::signIn(const QList<ProviderPlace> &places)
{
    m_places = places;
    return aside([&] {
               return CloudReader::open(places, m_request.environment, m_request.attempts,
                                        m_stop.get_token());
           })
        .transform([this](CloudReader reader) { m_reader.emplace(std::move(reader)); });
}

Result<void> EstateAccess::beforeApply(const PendingApply &pending)
{
    return aside([&] {
        return pending.checkUnchanged(*m_reader).and_then(
            [this] { return m_lease ? m_lease->renew() : Result<void>(); });
    });
}

Result<void> EstateAccess::afterApply(const PendingApply &pending)
{
    return aside([&] { return pending.finish(*m_reader, m_reporter.say, m_stop.get_token()); });
}

Error EstateAccess::afterFailedApply(const QByteArray &state)
{
    Error error = applyError();
    // A stop has ended the run's own requests, and is a common cause of an unfinished resource.
    const QStringList sentences = aside([&] {
        if (m_stop.stop_requested()) {
            if (Result<CloudReader> reader = CloudReader::open(m_places, m_request.environment, 1, {}))
                return markTainted(state, reader->access({}));
        }
        return markTainted(state, m_reader->access({}));
    });
    error.message = (QStringList{error.message} + sentences).join(u'\n');
    return error;
}

Error EstateAccess::applyError() const
{
    return orStopped(
        {u"stateless.tool"_s, say("The apply failed. Fix the cause and run it again; it continues "
                                  "with the resources that were created.")});
}

Error EstateAccess::orStopped(const Error &error) const
{
    return m_stop.stop_requested()
               ? Error{u"stateless.stopped"_s,
                       say("Stopped. The next run continues with the resources that exist.")}
               : error;
}

} // namespace csis::stateless

#include "moc_estateaccess.cpp"
