// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/stateserver/keystore.h"

#include "workers/files/atomic.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::stateserver {

Result<statestore::KeyRing> readKeys(const QString &path)
{
    QFile file(path);
    if (!file.exists())
        return failure(u"key.missing"_s, u"the key file %1 does not exist"_s.arg(path));
    if (!file.open(QIODevice::ReadOnly))
        return failure(u"key.unreadable"_s, u"the key file %1 cannot be read: %2"_s.arg(path, file.errorString()));
    // systemd grants access to a credential through an ACL, whose mask appears as the group's read bit.
    const bool isCredential = QFileInfo(path).path() == qEnvironmentVariable("CREDENTIALS_DIRECTORY");
    struct stat status = {};
    if (::fstat(file.handle(), &status) != 0 || (status.st_mode & (isCredential ? 0037 : 0077)) != 0)
        return failure(u"key.open"_s, u"other users can read the key file %1; run: chmod 600 %1"_s.arg(path));
    QByteArray text = file.readAll();
    Result<statestore::KeyRing> keys = statestore::KeyRing::read(text);
    secrets::wipe(text);
    return keys ? std::move(keys) : failure(keys.error().id, path + u": "_s + keys.error().message);
}

QString keySource(const statestore::ServerSettings &settings)
{
    const QString credentials = qEnvironmentVariable("CREDENTIALS_DIRECTORY");
    return settings.keyCredential.isEmpty() || credentials.isEmpty() ? settings.keyFile : credentials + u'/' + settings.keyCredential;
}

Result<statestore::KeyRing> readKeys(const statestore::ServerSettings &settings)
{
    auto keys = readKeys(keySource(settings));
    if (!keys && !settings.keyCredential.isEmpty())
        keys.error().message += u" (key_credential requires LoadCredential=%1:%2 in the service)"_s.arg(settings.keyCredential, settings.keyFile);
    return keys;
}

Result<void> writeKeys(const QString &file, const secrets::SecretBytes &text)
{
    const auto view = QByteArray::fromRawData(reinterpret_cast<const char *>(text.data()), qsizetype(text.size()));
    return files::replaceFile(file, view, {.mode = 0600});
}

} // namespace csis::stateserver
