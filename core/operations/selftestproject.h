// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/iampolicy.h"
#include "core/live/starter.h"

#include <QTime>

namespace csis::operations {

/// The project that `self-test` deploys: the standard-aws-posix template with an Amazon Linux instance, one
/// storage of each type, and an Ubuntu instance if the subnet reaches the internet. `values.project` is its
/// unique name, which is part of the name of every resource.
struct SelfTestProject
{
    static constexpr QLatin1StringView templateName{"standard-aws-posix"};
    static constexpr QLatin1StringView namePrefix{"self-test-"};

    live::StarterValues values;
    QString instanceType;
    bool isUpdated = false; ///< it has a second user and a larger volume
    QTime stopTime = {};    ///< of the schedule, in UTC

    bool hasUbuntu() const { return values.hasInternetGateway || values.hasNatGateway; }
    QString ubuntuInstance() const { return values.project + QLatin1StringView("-ubuntu"); }
    QString volume() const { return values.project + QLatin1StringView("-volume"); }
    QString role() const;
    /// The instances' role, and those for backups and schedules.
    QStringList roles() const;
    QString dataBucket() const;
    QString stateBucket() const;
    /// What it creates, one line each.
    QStringList resources() const;
    /// The permissions of any self-test in this region.
    aws::PolicyScope policyScope() const;
    /// The files that declare its entries, by path.
    QMap<QString, QByteArray> declarations() const;
    /// A file of the template, changed for the test.
    Result<QByteArray> file(const QString &path, const QByteArray &original) const;
};

} // namespace csis::operations
