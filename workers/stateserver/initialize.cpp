// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/initialize.h"

#include "core/statestore/passwords.h"
#include "core/yaml/record.h"
#include "workers/files/atomic.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/startup.h"
#include "workers/stateserver/storefolder.h"
#include "workers/stateserver/storeid.h"

#include <QDir>
#include <QRegularExpression>

#include <array>

#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

QByteArray initialConfiguration(const InitOptions &options)
{
    return "# See csis-state-server(1). Relative paths start at this file's directory.\n" +
           yaml::writeRecord(yaml::Record::Map{{u"data"_s, options.data}}) +
           uR"(passwords: passwords
listen:
  # To serve other hosts, change the address and add `certificate` and `key`.
  - address: 127.0.0.1
    port: %1
access:
  # To add a user, list it here and run: csis-state-server password USER --save
  - users: ["%2"]
    all: [<name>/<path>]
)"_s.arg(options.port)
               .arg(options.user)
               .toUtf8();
}

// Lets the systemd service, if it is installed, read a file that root created.
void shareWithService(const QString &file)
{
    group entry{};
    group *found = nullptr;
    std::array<char, 4096> buffer{};
    ::getgrnam_r("csis-state-server", &entry, buffer.data(), buffer.size(), &found);
    const QByteArray path = QFile::encodeName(file);
    if (found && ::geteuid() == 0 && ::chown(path.constData(), 0, found->gr_gid) == 0)
        ::chmod(path.constData(), 0640);
}

// A data directory that root creates belongs to the systemd service, if that is installed.
void makeServiceDirectory(const QString &data)
{
    passwd entry{};
    passwd *found = nullptr;
    std::array<char, 4096> buffer{};
    ::getpwnam_r("csis-state-server", &entry, buffer.data(), buffer.size(), &found);
    const QByteArray path = QFile::encodeName(data);
    if (found && ::geteuid() == 0 && ::mkdir(path.constData(), 0700) == 0)
        std::ignore = ::chown(path.constData(), found->pw_uid, found->pw_gid);
}

// The configuration may be a new one for a data directory that is in use.
Result<void> createFirstStore(const QFileInfo &config, const QByteArray &text)
{
    return statestore::readSettings(text, config.absolutePath())
        .and_then([](const statestore::ServerSettings &settings) -> Result<void> {
            if (QFileInfo::exists(storeFolder(settings)) || hadDirectoryStore(settings) ||
                expectedStoreId(settings) != QByteArray())
                return {};
            makeServiceDirectory(settings.data);
            return createStore(settings);
        });
}

Result<void> checkUserName(const QString &user)
{
    static const QRegularExpression userName(uR"(\A\w[\w.@-]{0,63}\z)"_s);
    if (userName.match(user).hasMatch())
        return {};
    return failure(u"init.user"_s, u"a user name has 1 to 64 letters, digits, '.', '_', '@' or '-'"_s);
}

} // namespace

Result<void> savePassword(const QString &file, const QString &user, const QByteArray &hash)
{
    if (Result<void> valid = checkUserName(user); !valid)
        return valid;
    QFile existing(file);
    if (file.isEmpty() || !existing.open(QIODevice::ReadOnly))
        return failure(
            u"password.file"_s,
            u"cannot read the password file '%1'; check 'passwords' in the configuration"_s.arg(file));
    const QByteArray prefix = user.toUtf8() + ':';
    QByteArrayList lines = existing.readAll().split('\n');
    if (lines.last().isEmpty())
        lines.removeLast();
    lines.removeIf([&prefix](const QByteArray &line) { return line.trimmed().startsWith(prefix); });
    lines.append(prefix + hash + '\n');
    const uid_t owner = QFileInfo(file).ownerId();
    const gid_t group = QFileInfo(file).groupId();
    return files::replaceFile(file, lines.join('\n')).and_then([&]() -> Result<void> {
        if (::chown(QFile::encodeName(file).constData(), ::geteuid() == 0 ? owner : ::geteuid(), group) == 0)
            return {};
        return failure(
            u"password.file"_s,
            u"the password is saved, but %1 has another group now; make sure that the server can read it"_s
                .arg(file));
    });
}

Result<QByteArray> initializeServer(const InitOptions &options)
{
    if (const Result<void> valid = checkUserName(options.user); !valid)
        return std::unexpected(valid.error());
    const QFileInfo config(options.configFile);
    const QString passwords = config.absoluteDir().filePath(u"passwords"_s);
    for (const QString &file : {options.configFile, passwords}) {
        if (QFileInfo::exists(file))
            return failure(
                u"init.exists"_s,
                u"%1 already exists; edit it, or choose another directory with --config"_s.arg(file));
    }
    constexpr int cost = 12;
    files::SystemRandom random;
    auto password = statestore::generatePassword(random);
    const auto written =
        password
            .and_then([&](const QByteArray &text) { return statestore::hashPassword(text, cost, random); })
            .and_then([&](const QByteArray &hash) {
                return files::replaceFile(passwords, options.user.toUtf8() + ':' + hash + '\n',
                                          {.mode = 0600});
            })
            .and_then([&] { return createFirstStore(config, initialConfiguration(options)); })
            .and_then(
                [&] { return files::replaceFile(config.absoluteFilePath(), initialConfiguration(options)); });
    if (!written) {
        QFile::remove(passwords);
        return std::unexpected(written.error());
    }
    shareWithService(passwords);
    return password;
}

} // namespace csis::stateserver
