// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// usage: providers_pool PROVIDER
// Started in place of the AWS provider. It borrows one from the pool for its environment, which it starts if
// there is none. If that fails, it becomes the provider itself.
#include "tests/providers/poolsettings.h"

#include <QCryptographicHash>
#include <QDir>
#include <QRandomGenerator>

#include <csignal>
#include <cstdio>

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace csis::test;

namespace {

sockaddr_un poolAddress(const PoolSettings &settings)
{
    struct stat folder = {};
    ::stat(settings.folder, &folder);
    QStringList parts = settings.environment.toStringList();
    parts.sort();
    parts << settings.provider << QString::number(folder.st_dev) << QString::number(folder.st_ino);
    const QByteArray name =
        "csis-pool-" +
        QCryptographicHash::hash(parts.join(u'\n').toUtf8(), QCryptographicHash::Sha256).toHex();
    sockaddr_un address{AF_UNIX, {}};
    std::ranges::copy(name, &address.sun_path[1]);
    return address;
}

// The pool outlives this command, so it keeps none of its pipes, locks or temporary directories.
void startPool(int listener, const PoolSettings &settings, char **argv)
{
    const QByteArray server = QByteArray(argv[0]) + "_server";
    if (::fork() != 0) {
        ::wait(nullptr);
        return;
    }
    if (::setsid() < 0 || ::chdir(settings.folder) != 0 || ::fork() != 0)
        ::_exit(0);
    ::dup2(listener, poolListener);
    ::fcntl(poolListener, F_SETFD, 0);
    const int null = ::open("/dev/null", O_RDWR);
    for (const int descriptor : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        ::dup2(null, descriptor);
    ::close_range(poolListener + 1, ~0U, 0);
    qunsetenv("XDG_RUNTIME_DIR");
    qunsetenv("TMPDIR");
    ::execl(server.constData(), server.constData(), argv[1], nullptr);
    ::_exit(1);
}

// Returns when the loan has ended, or false if there was none.
bool borrowProvider(char **argv)
{
    const PoolSettings settings = poolSettings(argv[1]);
    const sockaddr_un name = poolAddress(settings);
    const auto *address = reinterpret_cast<const sockaddr *>(&name);
    const int listener = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::bind(listener, address, sizeof name) == 0 && ::listen(listener, SOMAXCONN) == 0)
        startPool(listener, settings, argv);
    ::close(listener);

    const QByteArray path =
        QFile::encodeName(qEnvironmentVariable("PLUGIN_UNIX_SOCKET_DIR", QDir::tempPath())) + "/plugin" +
        QByteArray::number(QRandomGenerator::system()->generate());
    const QByteArray request = path + '\n';
    const int pool = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    char reply = 0;
    if (::connect(pool, address, sizeof name) != 0 || !isPeerThisUser(pool) ||
        ::send(pool, request.constData(), size_t(request.size()), MSG_NOSIGNAL) != request.size() ||
        ::read(pool, &reply, 1) != 1)
        return false;
    std::printf("1|5|unix|%s|grpc|\n", path.constData());
    std::fflush(stdout);
    std::ignore = ::read(pool, &reply, 1);
    return true;
}

} // namespace

int main(int argc, char **argv)
{
    if (argc < 2)
        return 2;
    std::signal(SIGINT, SIG_IGN); // as a provider does
    const bool needsTls = qEnvironmentVariableIsSet("PLUGIN_CLIENT_CERT");
    if (!needsTls && borrowProvider(argv))
        return 0;
    ::execv(argv[1], argv + 1);
    return 1;
}
