// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/initialize.h"

#include "core/statestore/passwords.h"
#include "core/yaml/record.h"
#include "workers/files/atomic.h"
#include "workers/files/systemrandom.h"

#include <QDir>
#include <QRegularExpression>

#include <array>

#include <grp.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {
namespace {

QByteArray initialConfiguration(const InitOptions &options)
{
    return "# See csis-state-server(1). Relative paths start at this file's directory.\n" +
           yaml::writeField(u"data"_s, options.data, 0) +
           uR"(passwords: passwords
listen:
  # To serve other hosts, change the address and add `certificate` and `key`.
  - address: 127.0.0.1
    port: %1
access:
  # To add a user, list it here and run: csis-state-server password USER >> passwords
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

} // namespace

Result<QByteArray> initializeServer(const InitOptions &options)
{
    static const QRegularExpression userName(uR"(\A\w[\w.@-]{0,63}\z)"_s);
    if (!userName.match(options.user).hasMatch())
        return failure(u"init.user"_s, u"a user name has 1 to 64 letters, digits, '.', '_', '@' or '-'"_s);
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
