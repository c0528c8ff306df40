// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/desk/proposals.h"

#include "core/base/encoding.h"
#include "core/rules/keyreader.h"
#include "workers/cloud/credentials.h"
#include "workers/files/diskfiles.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::desk {

Proposals findProposals(const QString &parentDirectory)
{
    Proposals found{u"csis-project"_s, {}, {}};
    for (int number = 2; QDir(parentDirectory).exists(found.directory); ++number)
        found.directory = u"csis-project-%1"_s.arg(number);
    if (const QString login = qEnvironmentVariable("USER"); login != "root"_L1)
        found.user = login;
    for (const QString &file : {u".ssh/id_rsa.pub"_s, u".ssh/id_ecdsa.pub"_s, u".ssh/id_ed25519.pub"_s}) {
        if (QDir::home().exists(file))
            found.keyFile = u"~/"_s + file;
    }
    return found;
}

QStringList ownPublicKeys()
{
    constexpr qint64 largestKeyFile = 16384;
    QStringList keys;
    for (const QFileInfo &file :
         QDir(QDir::home().filePath(u".ssh"_s)).entryInfoList({u"*.pub"_s}, QDir::Files)) {
        const QByteArray text = file.size() <= largestKeyFile
                                    ? files::DiskFiles().read(file.filePath()).value_or(QByteArray())
                                    : QByteArray();
        keys += decodeText(text).and_then(rules::readPublicKeys).value_or(QStringList());
    }
    return keys;
}

Result<QStringList> awsProfileNames()
{
    return cloud::readSettings(cloud::awsHome(QProcessEnvironment::systemEnvironment()))
        .transform([](const cloud::UserSettings &user) {
            QStringList names = user.settings.profiles.keys() + user.settings.keys.keys();
            names.removeDuplicates();
            return names;
        });
}

QString withHomeExpanded(const QString &path)
{
    return path == u'~' || path.startsWith("~/"_L1) ? QString(QDir::homePath() + path.sliced(1)) : path;
}

} // namespace csis::desk
