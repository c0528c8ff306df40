// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/accesslog.h"
#include "core/statestore/metrics.h"
#include "core/statestore/service.h"
#include "core/statestore/settings.h"
#include "workers/files/system.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/auditlog.h"
#include "workers/stateserver/healthmonitor.h"
#include "workers/stateserver/keyprobe.h"
#include "workers/stateserver/memorybudget.h"
#include "workers/stateserver/passwordfiles.h"
#include "workers/stateserver/store.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/uploadqueue.h"
#include "workers/stateserver/vaultpassword.h"

#include <QCache>
#include <QHostAddress>
#include <QSet>
#include <QThreadPool>
#include <QTimer>

#include <atomic>
#include <optional>

class QTcpSocket;

namespace csis::stateserver {

class Connection;
class Listener;

/// What is known of a password by now.
enum class Verdict {
    Right,
    Wrong,
    Pending, ///< the connection is told
    Busy,    ///< too many are waited for
};

/// The running server. Sockets live in the thread that made it; disk and passwords have threads of their own.
class Server : public QObject
{
    Q_OBJECT
public:
    /// Takes the data folder for itself, reads or makes the key, and listens. Errors: "server.running" (another server has the
    /// folder), "server.no-users", "server.key" (a state needs a key that is not there), those of prepareStore and Listener::open.
    static Result<std::unique_ptr<Server>> start(statestore::ServerSettings settings);
    ~Server() override;

    /// Takes no new connection, answers what was asked, and says `stopped`.
    void stop();
    /// Reloads certificates and passwords, and reopens the log.
    void reload();
    /// Where it answers, as `https://address:port`.
    QStringList addresses() const;
    /// For the person who runs it, on standard error.
    static void say(const QString &message);

    // What a connection asks of it.
    const statestore::ServerSettings &settings() const { return m_settings; }
    std::expected<statestore::Admission, statestore::Answer> admit(const statestore::RequestHead &head);
    /// Whether the password fits: at once where it was seen before, else the connection is told.
    Verdict check(const statestore::Admission &admission, const QHostAddress &peer, Connection *connection);
    /// The answer to a GET of a state that was read before and that nobody wrote since.
    std::optional<statestore::Answer> remembered(const statestore::Admission &admission) const;
    /// Lets a thread serve the request; the connection is told. False when too many wait already. A request that needs more
    /// memory than `reserved` to read its state is not served, and the connection is told how much it needs.
    bool serve(const statestore::Admission &admission, QByteArrayView body, qint64 reserved, Connection *connection);
    MemoryBudget &memory() { return m_memory; }
    /// The user that a request names, for the log. An unknown name could be a password in the wrong field.
    QByteArray claimedUser(const statestore::RequestHead &head) const;
    statestore::LogEntry logEntry(const QTcpSocket &socket) const;
    void record(const statestore::LogEntry &entry, const statestore::Answer &answer);
    bool isStopping() const { return m_isStopping; }
    UploadQueue &uploads() { return m_uploads; }
    statestore::Answer health() const;
    statestore::Answer metrics() const;

Q_SIGNALS:
    void stopped();

private:
    struct ReadState {
        FileStamp stamp;
        QByteArray path;
        QByteArray body;
    };
    Server(statestore::ServerSettings settings, statestore::KeyRing keys, process::FileLock lock, std::unique_ptr<Store> store);
    struct Outcome {
        statestore::Answer answer;
        qint64 neededBytes = 0; ///< if not 0, nothing was done
    };
    Outcome execute(const statestore::Admission &admission, QByteArrayView body, qint64 reserved);
    qint64 bytesToRead(const statestore::Admission &admission, const statestore::Storage &storage) const;
    Result<void> probe();
    Result<void> status() const;
    QDateTime certificateExpiry() const;
    void recordRejection(const QHostAddress &peer, const QString &certificate, const QString &reason);
    void writeLog(const QByteArray &lines);
    void accept(QTcpSocket *socket);
    void openLog();
    void sweep();

    statestore::ServerSettings m_settings;
    statestore::KeyRing m_keys;
    process::FileLock m_lock;
    files::SystemRandom m_random;
    files::SystemClock m_clock;
    std::unique_ptr<Store> m_store;
    statestore::Front m_front;
    PasswordFiles m_passwords;
    statestore::VerdictCache m_verdicts;
    std::optional<VaultPassword> m_vaultPassword;
    statestore::Metrics m_metrics;
    UploadQueue m_uploads;
    MemoryBudget m_memory;
    CommandLogReader m_commandLog;
    KeyProbe m_keyProbe;
    HealthMonitor m_health;
    QString m_reportedProblem; ///< the ID of the last one
    QCache<QByteArray, ReadState> m_read; ///< by id; what it costs is its bytes
    QThreadPool m_workers;
    QThreadPool m_checkers;
    int m_handshakes = 0; ///< at once at one port
    int m_serving = 0;
    int m_checking = 0;
    QHash<QHostAddress, int> m_checkingOf; ///< the same by client
    QHash<QByteArray, QList<Connection *>> m_awaitingCheck; ///< by a digest of the credential that is being checked
    std::vector<std::unique_ptr<Listener>> m_listeners;
    QSet<Connection *> m_connections;
    QTimer m_sweeper;
    Descriptor m_log;
    bool m_isStopping = false;
    QDeadlineTimer m_stopBy{QDeadlineTimer::Forever};
};

} // namespace csis::stateserver
