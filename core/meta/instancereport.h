// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/upkeepreport.h"

#include <QCoreApplication>
#include <QJsonObject>
#include <QMap>
#include <QStringList>

namespace csis::meta {

/// What an instance last reported about itself.
struct InstanceReport
{
    /// In bytes.
    struct DiskUse
    {
        qint64 used = 0;
        qint64 total = 0;
        friend bool operator==(const DiskUse &, const DiskUse &) = default;
    };

    QString time;           ///< empty if there is no report
    bool confirmed = false; ///< it matched the declaration
    bool simulated = false;
    QString userdata; ///< an exit code, "waiting", "running" or "interrupted"; empty if unknown
    QStringList problems;
    QStringList notices;
    QMap<QString, DiskUse> disks; ///< by storage name, or "/"
    UpkeepReport upkeep = {};

    bool isEmpty() const { return time.isEmpty(); }
    bool hasUserdataFailed() const
    {
        return userdata.toInt() != 0 || userdata == QLatin1StringView("interrupted");
    }
    bool isUserdataRunning() const { return userdata == QLatin1StringView("running"); }
    /// One or two words for a table.
    QString summary() const;
    /// The whole report, as the CLI and Studio show it.
    QStringList lines() const;

    static InstanceReport fromJson(const QJsonObject &json);
    QJsonObject toJson() const;

    friend bool operator==(const InstanceReport &, const InstanceReport &) = default;

    Q_DECLARE_TR_FUNCTIONS(csis::meta::InstanceReport)
};

} // namespace csis::meta
