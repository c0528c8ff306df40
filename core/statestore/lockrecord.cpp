// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/lockrecord.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>

#include <openssl/crypto.h>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr std::array lockFields{"ID", "Operation", "Info", "Who", "Version", "Created", "Path"};
constexpr QLatin1StringView noTime("0001-01-01T00:00:00Z");

// What Go reads as a time; Qt is more generous.
bool isTime(const QString &text)
{
    static const QRegularExpression form(u"^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$"_s);
    return form.match(text).hasMatch() && (text == noTime || QDateTime::fromString(text.first(19), Qt::ISODate).isValid());
}

} // namespace

Result<LockRecord> LockRecord::read(const QByteArray &text)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(text, &error);
    if (!document.isObject())
        return failure(u"lock.record"_s, u"the lock record is not a JSON object"_s);
    LockRecord record;
    record.m_text = text;
    record.m_fields = document.object();
    for (const char *name : lockFields) {
        const QJsonValue value = record.m_fields.value(QLatin1StringView(name));
        if (!value.isUndefined() && !value.isString())
            return failure(u"lock.record"_s, u"%1 in the lock record must be a string"_s.arg(QLatin1StringView(name)));
    }
    return record;
}

LockRecord LockRecord::unknown(Clock::Instant since)
{
    LockRecord record;
    record.m_fields = {{u"ID"_s, QString::fromLatin1(unknownId)}, {u"Operation"_s, u"unknown"_s}, {u"Who"_s, u"unknown"_s}, {u"Version"_s, QString()},
                       {u"Info"_s, u"the record of this lock is damaged; force-unlock releases it"_s}, {u"Path"_s, QString()},
                       {u"Created"_s, QString::fromLatin1(timeText(since))}};
    record.m_text = QJsonDocument(record.m_fields).toJson(QJsonDocument::Compact);
    return record;
}

QByteArray LockRecord::field(const char *name) const
{
    return m_fields.value(QLatin1StringView(name)).toString().toUtf8();
}

bool LockRecord::isSameAs(const LockRecord &other) const
{
    return isSameSecret(id(), other.id()) && field("Operation") == other.field("Operation") && field("Who") == other.field("Who");
}

QByteArray LockRecord::forOthers() const
{
    const bool isWhole = std::ranges::all_of(lockFields, [this](const char *name) { return m_fields.contains(QLatin1StringView(name)); });
    if (isWhole && isTime(m_fields.value("Created"_L1).toString()))
        return m_text;
    QJsonObject fields;
    for (const char *name : lockFields)
        fields.insert(QLatin1StringView(name), m_fields.value(QLatin1StringView(name)).toString());
    if (!isTime(fields.value("Created"_L1).toString()))
        fields.insert(u"Created"_s, noTime);
    return QJsonDocument(fields).toJson(QJsonDocument::Compact);
}

QByteArray LockRecord::withInfo(const QString &info) const
{
    QJsonObject fields = m_fields;
    fields.insert(u"Info"_s, info);
    return QJsonDocument(fields).toJson(QJsonDocument::Compact);
}

bool isSameSecret(QByteArrayView a, QByteArrayView b)
{
    return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), size_t(a.size())) == 0;
}

QByteArray timeText(Clock::Instant instant)
{
    const qint64 micros = instant.sinceEpoch.count();
    const QString whole = QDateTime::fromSecsSinceEpoch(micros / 1000000, QTimeZone::UTC).toString(u"yyyy-MM-ddTHH:mm:ss"_s);
    return whole.toLatin1() + '.' + QByteArray::number(micros % 1000000).rightJustified(6, '0') + 'Z';
}

} // namespace csis::statestore
