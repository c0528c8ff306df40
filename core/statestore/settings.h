// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/statestore/access.h"

#include <QMap>
#include <QStringList>

#include <chrono>

namespace csis::statestore {

/// A port that the server answers at.
struct ListenSettings {
    QString address = QStringLiteral("127.0.0.1");
    quint16 port = 8080;
    QString certificate;  ///< PEM, the whole chain; without one the port speaks plain HTTP
    QString key;          ///< PEM
    QString clientCa;     ///< PEM; clients have to show a certificate of one of these
    QStringList sources;  ///< networks that may connect, as 10.0.0.0/8; none: all
    QStringList clientSpiffeIds; ///< SPIFFE IDs or trust domains that may connect; empty: any certificate of clientCa

    bool isPlain() const { return certificate.isEmpty(); }
};

/// What a request may take. Times are of one connection.
struct Limits {
    qint64 largestState = qint64(64) << 20;     ///< bytes
    qint64 bodiesAtOnce = qint64(512) << 20;    ///< bytes of all requests that are being read, and of answers until they are taken
    int connections = 10000;
    std::chrono::seconds head{10};    ///< until the lines before the body are there
    std::chrono::seconds idle{75};    ///< between two requests
    std::chrono::seconds stalled{30}; ///< without a byte in a body or an answer
    std::chrono::seconds stop{30};    ///< for requests that are being answered when the server is told to stop
};

enum class StoreKind { Directory, PostgreSql };

struct PostgreSqlSettings {
    QString connection; ///< a libpq connection string or URI
    QString passwordFile;
    int connections = 8;
    int timeoutSeconds = 20; ///< for one query
};

/// A KV version 2 secrets engine of OpenBao or Vault.
struct VaultSettings {
    QString address; ///< empty if Vault is not used
    QString tokenFile;
    QString caFile;
    QString nameSpace;
    QString mount = QStringLiteral("secret");
    QString user = QStringLiteral("operator"); ///< whose password is generated; empty: nobody's
    QString path = QStringLiteral("terraform-backend-operator/password");
    QString field = QStringLiteral("password");
    int refreshSeconds = 30;

    bool managesPassword() const { return !address.isEmpty() && !user.isEmpty(); }
};

/// An S3-compatible bucket for backups.
struct BucketSettings {
    QString name; ///< empty if no bucket is used
    QString endpoint; ///< empty: AWS
    QString region = QStringLiteral("us-east-1");
    QString prefix;
    QString caFile;
    QString vaultPath; ///< the secret with the access key; empty: use the environment
    int keep = 30;
};

/// The configuration file.
struct ServerSettings {
    QString configFile;                ///< empty if the settings come from no file
    QString data;                      ///< folder of states, locks and versions
    QString keyFile;                   ///< what states are encrypted with
    QString passwords;                 ///< file of user:hash
    QMap<QString, QString> ownPasswords; ///< user → file with the password itself, for users whose password is made on the machine
    QList<ListenSettings> listen;
    AccessRules access = AccessRules::standard();
    QByteArray idSecret = "fake-secret"; ///< goes into the ids of states; another one is another set of states
    bool upperCase = false;            ///< names may have upper-case letters
    bool forceUnlock = true;
    QList<Pattern> writeWithoutLock;
    int versions = 100;
    QStringList backupRecipients;      ///< age1…; who can read the key in a backup
    QString log;                       ///< file of the access log; empty: standard output
    Limits limits;
    bool writesNeverLocked = true;     ///< false if write_without_lock is set
    QString keyCredential;             ///< name of the systemd credential that holds a copy of keyFile
    StoreKind store = StoreKind::Directory;
    PostgreSqlSettings postgreSql;
    VaultSettings vault;
    BucketSettings bucket;
    bool createsStore = false;         ///< whether the first start creates an empty store
};

/// Reads a configuration; relative paths are taken from `folder`. Errors: "config.syntax", "config.key" (an unknown key, with
/// what was meant), "config.value", those of AccessRules::read.
Result<ServerSettings> readSettings(QByteArrayView text, const QString &folder);

} // namespace csis::statestore
