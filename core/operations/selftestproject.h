// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/iampolicy.h"
#include "core/live/starter.h"

#include <QTime>

namespace csis::operations {

/// A shell command that succeeds on an instance if something works.
struct SelfTestCheck
{
    QString id;
    QString title;
    QString command;
};

/// The project that `self-test` deploys: the tutorial's, with one storage of each type, and with an Ubuntu
/// instance if the subnet reaches the internet. `values.project` is its unique name, which is part of the
/// name of every resource.
struct SelfTestProject
{

    static constexpr QLatin1StringView templateName{"minimal"};
    static constexpr QLatin1StringView namePrefix{"self-test-"};
    static constexpr QLatin1StringView user{"tester"};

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
    /// Its csis.yaml, given that of the template.
    Result<QByteArray> file(const QByteArray &original) const;
    /// What the user should be able to do on one of its instances now.
    QList<SelfTestCheck> checks(const QString &instance) const;
};

} // namespace csis::operations
