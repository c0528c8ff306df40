// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/store/lease.h"

#include "workers/cloud/awsclient.h"
#include "workers/store/say.h"

#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace csis::stateless {

Lease::Lease(std::shared_ptr<RecordStore> store, const QString &estate, std::chrono::milliseconds duration,
             const QString &token)
    : m_store(std::move(store)), m_key(estate + u"/lease.json"_s),
      m_token(token.isEmpty() ? QUuid::createUuid().toString(QUuid::WithoutBraces) : token),
      m_duration(duration)
{
}

Lease::~Lease()
{
    std::ignore = release();
}

Result<void> Lease::release()
{
    if (!m_renewal.joinable())
        return {};
    m_renewal.request_stop();
    m_renewal.join();
    return write(-m_duration, false);
}

Result<void> Lease::acquire(const std::function<void()> &lost)
{
    return write(m_duration, true).transform([&] {
        m_renewal = std::jthread([this, lost](const std::stop_token &stop) { keepAlive(stop, lost); });
    });
}

Result<void> Lease::renew()
{
    return write(m_duration, false);
}

void Lease::keepAlive(const std::stop_token &stop, const std::function<void()> &lost)
{
    // Giving up at half time lets the apply stop before another can start.
    QDeadlineTimer giveUp(m_duration / 2);
    while (cloud::waitFor(m_duration / 10, stop)) {
        const Result<void> renewed = renew();
        if (renewed)
            giveUp.setRemainingTime(m_duration / 2);
        else if (renewed.error().id == "stateless.lease"_L1 || giveUp.hasExpired())
            return lost();
    }
}

Result<void> Lease::write(std::chrono::milliseconds validFor, bool isAcquiring)
{
    const std::scoped_lock lock(m_writing);
    const auto replaceValue = [&](const RecordStore::Value &stored) {
        return replace(stored, validFor, isAcquiring);
    };
    // Usually nobody else has written since. Otherwise the current value says who has.
    if (const std::optional<RecordStore::Value> own = m_store->lastWritten(m_key)) {
        if (Result<void> written = replaceValue(*own); written || written.error().id != "stateless.lease"_L1)
            return written;
    }
    return m_store->get(m_key).and_then(replaceValue);
}

Result<void> Lease::replace(const RecordStore::Value &stored, std::chrono::milliseconds validFor,
                            bool isAcquiring)
{
    const QJsonObject held = QJsonDocument::fromJson(stored.bytes).object();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime expires = QDateTime::fromString(held["expires"_L1].toString(), Qt::ISODateWithMs);
    if (!stored.version.isEmpty() && !expires.isValid())
        return failure(
            u"stateless.lease"_s,
            say("%1 in the record store is damaged. Delete it when no apply is running.").arg(m_key));
    if (held["token"_L1] != m_token && (!isAcquiring || (expires.isValid() && expires > now))) {
        return failure(u"stateless.lease"_s,
                       say("Another apply holds the lease (%1). Try again when it has "
                           "finished. If it was killed, the lease expires at %2.")
                           .arg(held["holder"_L1].toString(), expires.toString(Qt::ISODate)));
    }
    if (isAcquiring)
        m_followsAnotherHolder = !stored.version.isEmpty() && held["token"_L1] != m_token;
    const QString holder =
        u"%1@%2, process %3"_s.arg(qEnvironmentVariable("USER"), QSysInfo::machineHostName(),
                                   QString::number(QCoreApplication::applicationPid()));
    const QJsonObject ours{{u"token"_s, m_token},
                           {u"holder"_s, holder},
                           {u"expires"_s, now.addMSecs(validFor.count()).toString(Qt::ISODateWithMs)}};
    const Result<bool> written = m_store->putIf(m_key, QJsonDocument(ours).toJson(), stored.version);
    if (!written)
        return std::unexpected(written.error());
    if (!*written)
        return failure(u"stateless.lease"_s,
                       say("Another apply holds the lease. Try again when it has finished."));
    return {};
}

} // namespace csis::stateless
