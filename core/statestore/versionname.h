// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/world.h"

#include <QStringList>

/// A version is named `<microseconds>-<serial>.tfstate`. One that a restore kept may be in no backup, so it
/// is never pruned. It is named `<microseconds>-kept-<serial>.tfstate`, which backups and migrations
/// preserve.
namespace csis::statestore {

/// A name that sorts after the sorted `older` ones, even if the clock was set back or another server's is
/// ahead.
QString nextVersionName(const QStringList &older, Clock::Instant now, quint64 serial);
bool isPermanentVersion(const QString &name);
QString permanentVersionName(const QString &name);
QString prunableVersionName(QString name);

} // namespace csis::statestore
