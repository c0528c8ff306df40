// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/selfcheck.h"

#include "core/statestore/catalog.h"
#include "workers/files/systemrandom.h"
#include "workers/stateserver/keystore.h"
#include "workers/stateserver/listener.h"
#include "workers/stateserver/passwordfiles.h"
#include "workers/stateserver/startup.h"
#include "workers/stateserver/vault.h"

#include <QFileInfo>

#include <array>
#include <vector>

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>

using namespace Qt::StringLiterals;
using csis::statestore::ServerSettings;

namespace csis::stateserver {
namespace {

// Makes root act as the owner of the data directory, with that user's groups instead of root's.
class AsServiceUser
{
public:
    explicit AsServiceUser(const QString &data)
    {
        const QFileInfo folder(data);
        if (::geteuid() != 0 || !folder.exists() || folder.ownerId() == 0)
            return;
        m_groups.resize(size_t(::getgroups(0, nullptr)));
        m_groups.resize(size_t(::getgroups(int(m_groups.size()), m_groups.data())));
        passwd entry{};
        passwd *found = nullptr;
        std::array<char, 4096> buffer{};
        ::getpwuid_r(folder.ownerId(), &entry, buffer.data(), buffer.size(), &found);
        const gid_t group = found ? found->pw_gid : folder.groupId();
        m_hasOtherGroups = (found ? ::initgroups(found->pw_name, group) : ::setgroups(1, &group)) == 0;
        m_isActive = ::setegid(group) == 0 && ::seteuid(folder.ownerId()) == 0;
    }
    ~AsServiceUser()
    {
        if (m_isActive && (::seteuid(0) != 0 || ::setegid(::getgid()) != 0))
            ::_exit(1);
        if (m_hasOtherGroups)
            ::setgroups(m_groups.size(), m_groups.data());
    }
    Q_DISABLE_COPY_MOVE(AsServiceUser)

private:
    std::vector<gid_t> m_groups;
    bool m_hasOtherGroups = false;
    bool m_isActive = false;
};

template<class T> void addProblem(CheckReport &report, const Result<T> &result)
{
    if (!result && !report.problems.contains(result.error().message))
        report.problems.append(result.error().message);
}

Result<void> checkLogFile(const QString &log)
{
    const QString target = QFileInfo::exists(log) ? log : QFileInfo(log).path() + u"/."_s;
    if (log.isEmpty() || ::faccessat(AT_FDCWD, QFile::encodeName(target).constData(), W_OK, AT_EACCESS) == 0)
        return {};
    return failure(u"server.log"_s, u"the log %1 cannot be opened: %2; create its directory and let the "
                                    "server's user write there"_s.arg(log, qt_error_string(errno)));
}

void checkStates(CheckReport &report, const ServerSettings &settings, const Result<statestore::KeyRing> &keys)
{
    const auto store = openStore(settings, StoreUser::Command);
    if (!store) {
        if (store.error().id != "store.absent"_L1)
            addProblem(report, store);
        else // the first start creates it
            addProblem(report, checkNewStore(settings, keys));
        return;
    }
    addProblem(report, (*store)->probe([&](statestore::Storage &storage) {
        addProblem(report, checkStore(settings, storage, keys));
        report.problems += statestore::lostStates(storage).values();
        report.problems += statestore::unreachableStates(storage, settings.access, settings.upperCase);
    }));
}

void checkUsers(CheckReport &report, const ServerSettings &settings)
{
    files::SystemRandom random;
    PasswordFiles passwords(settings, random,
                            [&report](const QString &problem) { report.problems.append(problem); });
    for (const QByteArray &user : passwords.current().users())
        report.users.append(QString::fromUtf8(user));
    if (report.users.isEmpty())
        report.problems.append(u"no user has a password; add one with 'password'"_s);
    if (settings.vault.managesPassword()) {
        addProblem(report, readVaultSecret(settings.vault, settings.vault.path));
        report.users.append(settings.vault.user);
    }
    report.users.sort();
    for (const QString &user : std::as_const(report.users)) {
        if (!settings.access.knows(user.toUtf8()))
            report.problems.append(u"user %1 is in no access rule and cannot sign in"_s.arg(user));
    }
}

} // namespace

CheckReport checkServer(const ServerSettings &settings)
{
    // systemd reads a credential as root.
    Result<statestore::KeyRing> keys = readKeys(settings);
    const AsServiceUser serviceUser(settings.data);
    if (settings.keyCredential.isEmpty())
        keys = readKeys(settings);

    CheckReport report;
    for (const statestore::ListenSettings &listen : settings.listen)
        addProblem(report, Listener::check(listen).and_then([&] { return Listener::checkDates(listen); }));
    addProblem(report, checkLogFile(settings.log));
    checkStates(report, settings, keys);
    checkUsers(report, settings);
    return report;
}

} // namespace csis::stateserver
