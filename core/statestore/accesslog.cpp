// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/accesslog.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace csis::statestore {

QByteArray logLine(const LogEntry &entry, const Answer &answer)
{
    QJsonObject fields{{u"at"_s, QString::fromLatin1(entry.at)}, {u"status"_s, answer.status}, {u"ms"_s, double(entry.took.count()) / 1000}};
    const auto add = [&fields](const QString &key, const QString &text) {
        if (!text.isEmpty())
            fields.insert(key, text);
    };
    add(u"peer"_s, QString::fromUtf8(entry.peer));
    add(u"by"_s, QString::fromUtf8(entry.by));
    add(u"user"_s, entry.by.isEmpty() ? QString::fromUtf8(entry.user) : QString());
    add(u"certificate"_s, entry.certificate);
    add(u"method"_s, QString::fromLatin1(entry.method));
    add(u"path"_s, QString::fromLatin1(entry.path));
    add(u"lock"_s, QString::fromUtf8(answer.lockId.isEmpty() ? entry.lockId : answer.lockId));
    add(u"serial"_s, QString::fromLatin1(answer.serial));
    add(u"route"_s, QString::fromLatin1(entry.route));
    add(u"note"_s, answer.note);
    if (entry.received > 0)
        fields.insert(u"received"_s, entry.received);
    if (!answer.body.isEmpty())
        fields.insert(u"sent"_s, answer.body.size());
    return QJsonDocument(fields).toJson(QJsonDocument::Compact);
}

} // namespace csis::statestore
