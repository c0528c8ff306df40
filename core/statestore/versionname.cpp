// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/statestore/versionname.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::statestore {
namespace {

constexpr int versionTimeDigits = 16;
constexpr QLatin1StringView permanentLabel("-kept");

} // namespace

QString nextVersionName(const QStringList &older, Clock::Instant now, quint64 serial)
{
    const qint64 last = older.isEmpty() ? 0 : older.back().left(versionTimeDigits).toLongLong();
    const qint64 time = std::max<qint64>(now.sinceEpoch.count(), last + 1);
    return u"%1-%2.tfstate"_s.arg(time, versionTimeDigits, 10, QChar(u'0')).arg(serial);
}

bool isPermanentVersion(const QString &name)
{
    return QStringView(name).mid(versionTimeDigits).startsWith(permanentLabel);
}

QString permanentVersionName(const QString &name)
{
    return prunableVersionName(name).insert(versionTimeDigits, permanentLabel);
}

QString prunableVersionName(QString name)
{
    return name.remove(permanentLabel);
}

} // namespace csis::statestore
