// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/providers/poolsettings.h"

#include <QDir>
#include <QRegularExpression>

#include <sys/socket.h>

using namespace Qt::StringLiterals;

namespace csis::test {

PoolSettings poolSettings(const char *provider)
{
    PoolSettings settings{QFile::decodeName(provider), {}};
    const QProcessEnvironment all = QProcessEnvironment::systemEnvironment();
    const QRegularExpression inherited(u"^((TF_)?AWS_|SSL_|GO|HOME$)|_(PROXY|proxy)$"_s);
    for (const QString &name : all.keys().filter(inherited))
        settings.environment.insert(name, all.value(name));
    QStringList path = all.value(u"PATH"_s).split(u':');
    path.removeDuplicates(); // each nested command prepends its own directory
    settings.environment.insert(u"PATH"_s, path.join(u':'));
    // The provider reads Lambda archives and S3 objects by their relative paths.
    if (!QDir().entryList({u"*.zip"_s, u"*.bin"_s}).isEmpty())
        settings.folder = ".";
    return settings;
}

bool isPeerThisUser(int socket)
{
    ucred peer = {};
    socklen_t size = sizeof peer;
    return ::getsockopt(socket, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.uid == ::geteuid();
}

} // namespace csis::test
