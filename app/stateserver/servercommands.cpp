// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/stateserver/commands.h"

#include "workers/process/signals.h"
#include "workers/stateserver/initialize.h"
#include "workers/stateserver/selfcheck.h"
#include "workers/stateserver/server.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>

#include <csignal>
#include <cstdio>

#include <termios.h>

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {
namespace {

// Reads one line from standard input, without echo on a terminal.
QByteArray readSecret()
{
    termios before = {};
    const bool isTerminal = ::isatty(STDIN_FILENO) && ::tcgetattr(STDIN_FILENO, &before) == 0;
    if (isTerminal) {
        std::fputs("Password: ", stderr);
        termios silent = before;
        silent.c_lflag &= ~tcflag_t(ECHO);
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
    }
    QByteArray line(4096, '\0');
    line = std::fgets(line.data(), int(line.size()), stdin) ? QByteArray(line.constData()) : QByteArray();
    if (isTerminal) {
        ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
        std::fputs("\n", stderr);
    }
    while (line.endsWith('\n') || line.endsWith('\r'))
        line.chop(1);
    return line;
}

Report initReport(const InitOptions &options, const QString &password)
{
    const QString address = u"http://127.0.0.1:%1/state"_s.arg(options.port);
    const QString start = options.configFile == systemConfigFile
                              ? u"systemctl enable --now csis-state-server"_s
                              : u"csis-state-server --config '%1' serve"_s.arg(
                                    QString(options.configFile).replace(u'\'', u"'\\''"_s));
    return {
        .lines = {u"Wrote %1. Start the server with:"_s.arg(options.configFile), u"  "_s + start, QString(),
                  u"Add an empty backend \"http\" block to your root module and set these variables."_s,
                  u"Save the password now. It is not shown again."_s,
                  u"  export TF_HTTP_ADDRESS=%1/team/example"_s.arg(address),
                  u"  export TF_HTTP_LOCK_ADDRESS=$TF_HTTP_ADDRESS TF_HTTP_UNLOCK_ADDRESS=$TF_HTTP_ADDRESS"_s,
                  u"  export TF_HTTP_USERNAME=%1 TF_HTTP_PASSWORD=%2"_s.arg(options.user, password)},
        .json = {{u"config"_s, options.configFile},
                 {u"address"_s, address},
                 {u"user"_s, options.user},
                 {u"password"_s, password}}};
}

void addInit(CommandLine &cli)
{
    const Command command =
        cli.add("init", "Create a store and a configuration with one user and a generated password");
    const auto user = command.text("--user", "The first user", "cd");
    const auto port = command.number("--port", "The port on 127.0.0.1", 8080, 1, 65535);
    const auto data = command.text(
        "--data", "The data directory (default: /var/lib/csis-state-server, or 'data' next to --config)");
    cli.onRun(command, [=, &cli] {
        const QString usual =
            cli.configFile() == systemConfigFile ? u"/var/lib/csis-state-server"_s : u"data"_s;
        const InitOptions options{.configFile = cli.configFile(),
                                  .data = data->isEmpty() ? usual : QFileInfo(*data).absoluteFilePath(),
                                  .user = *user,
                                  .port = *port};
        return initializeServer(options).transform(
            [&](const QByteArray &password) { return initReport(options, QString::fromLatin1(password)); });
    });
}

Result<Report> serve(const ServerSettings &settings)
{
    std::signal(SIGPIPE, SIG_IGN);
    const process::StopSignals
        stopSignals; // outlives the server, so a second signal cannot cut its shutdown short
    const auto server = Server::start(settings);
    if (!server)
        return std::unexpected(server.error());
    QObject::connect(&stopSignals, &process::StopSignals::arrived, server->get(), [&server](int signal) {
        if (signal == SIGHUP)
            (*server)->reload();
        else
            (*server)->stop();
    });
    QObject::connect(server->get(), &Server::stopped, QCoreApplication::instance(), &QCoreApplication::quit,
                     Qt::QueuedConnection);
    for (const QString &address : (*server)->addresses())
        Server::say(u"serving states at %1/state/<project>/<name>"_s.arg(address));
    return Report{.exitCode = QCoreApplication::exec()};
}

Result<Report> check(const ServerSettings &settings)
{
    const auto [users, problems] = checkServer(settings);
    for (const QString &problem : problems)
        Server::say(problem);
    Server::say(problems.isEmpty() ? u"The check passed."_s
                                   : u"The check failed. Problems: %1."_s.arg(problems.size()));
    return Report{.lines = users,
                  .json = {{u"users"_s, QJsonArray::fromStringList(users)},
                           {u"problems"_s, QJsonArray::fromStringList(problems)}},
                  .exitCode = problems.isEmpty() ? 0 : 1};
}

void addPassword(CommandLine &cli)
{
    const Command command = cli.add("password", "Read a password and print the line for the password file");
    const auto user = command.required("user", "The user name");
    const auto cost = command.number("--cost", "The bcrypt cost", 12, 10, 14);
    const auto saves =
        command.flag("--save", "Write it to the password file, in place of the user's old password");
    cli.onRun(command, [=, &cli]() -> Result<Report> {
        const Result<ServerSettings> settings = *saves ? loadSettings(cli.configFile()) : ServerSettings();
        files::SystemRandom random;
        const Result<QByteArray> hash = settings.and_then(
            [&](const auto &) { return statestore::hashPassword(readSecret(), *cost, random); });
        if (!hash)
            return std::unexpected(hash.error());
        const QString text = QString::fromLatin1(*hash);
        if (!*saves)
            return Report{.lines = {*user + u':' + text}, .json = {{u"user"_s, *user}, {u"hash"_s, text}}};
        if (settings->ownPasswords.contains(*user) ||
            (settings->vault.managesPassword() && settings->vault.user == *user))
            return failure(
                u"password.file"_s,
                u"the password of %1 comes from own_passwords or Vault; change it there"_s.arg(*user));
        Result<Report> report = savePassword(settings->passwords, *user, *hash).transform([&] {
            return Report{
                .lines = {u"Saved the password of %1. It applies to the next request."_s.arg(*user)},
                .json = {{u"user"_s, *user}, {u"file"_s, settings->passwords}}};
        });
        audit(*settings, u"password"_s, report);
        return report;
    });
}

} // namespace

void addServerCommands(CommandLine &commandLine)
{
    addInit(commandLine);
    commandLine.onRun(commandLine.add("serve", "Run the server"), serve);
    commandLine.onRun(
        commandLine.add("check", "Check the configuration, keys, certificates and store, and list the users"),
        check);
    addPassword(commandLine);
}

} // namespace csis::stateserver
