// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/process/guardian.h"

#include <QProcess>

#include <cerrno>
#include <csignal>
#include <ctime>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <utility>

namespace csis::process {
namespace {

// Everything from here to exec may only call what is safe in a signal handler.

bool endsWithin(pid_t group, int tenths)
{
    for (int i = 0; i < tenths; ++i) {
        if (kill(-group, 0) != 0)
            return true;
        const timespec tenth{0, 100'000'000};
        nanosleep(&tenth, nullptr);
    }
    return false;
}

[[noreturn]] void watch(int life, pid_t group, int graceSeconds)
{
    setsid();
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGPIPE})
        ::signal(signal, SIG_IGN);
    // The output pipes keep a reader. Otherwise the program would die of SIGPIPE at its next line instead of stopping cleanly.
    dup2(std::exchange(life, STDIN_FILENO), STDIN_FILENO);
    for (const auto &[path, descriptor] : {std::pair("/proc/self/fd/1", STDOUT_FILENO), std::pair("/proc/self/fd/2", STDERR_FILENO)}) {
        const int reader = open(path, O_RDONLY | O_NONBLOCK);
        if (reader < 0 || dup2(reader, descriptor) < 0)
            close(descriptor);
    }
    close_range(STDERR_FILENO + 1, ~0U, 0);
    char byte = 0;
    ssize_t got = 0;
    do
        got = read(life, &byte, 1);
    while (got < 0 && errno == EINTR);
    if (got == 0 && graceSeconds == 0) {
        kill(-group, SIGKILL);
    } else if (got == 0) { // the pipe broke: the parent is gone
        kill(-group, SIGINT);
        if (!endsWithin(group, graceSeconds * 10)) {
            kill(-group, SIGTERM);
            if (!endsWithin(group, 50))
                kill(-group, SIGKILL);
        }
    }
    _exit(0);
}

} // namespace

Guardian::Guardian()
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) == 0) {
        m_read = ends[0];
        m_write = ends[1];
    }
}

Guardian::~Guardian()
{
    childStarted();
    if (m_write < 0)
        return;
    // Without a reader the guardian is gone already; SIGPIPE is ignored while Qt starts processes.
    [[maybe_unused]] const ssize_t written = write(m_write, "q", 1);
    close(m_write);
}

void Guardian::guard(QProcess &process, int graceSeconds) const
{
    // After a plain fork, Qt's child waits for its parent, and keeps all our locks forever if we are killed just then.
    // With vfork, the child shares our memory until exec, so it must not write to any.
    process.setUnixProcessParameters(QProcess::UnixProcessFlag::ResetSignalHandlers | QProcess::UnixProcessFlag::UseVFork);
    process.setChildProcessModifier([life = m_read, graceSeconds] {
        setsid();
        if (life < 0)
            return;
        const pid_t group = getpid();
        // Forked twice, so that the program never meets a child it does not know.
        const pid_t between = _Fork();
        if (between == 0) {
            if (_Fork() == 0)
                watch(life, group, graceSeconds);
            _exit(0);
        }
        if (between > 0) {
            while (waitpid(between, nullptr, 0) < 0 && errno == EINTR) {
            }
        }
    });
}

void Guardian::childStarted()
{
    if (m_read >= 0)
        close(m_read);
    m_read = -1;
}

} // namespace csis::process
