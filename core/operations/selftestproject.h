// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/iampolicy.h"
#include "core/live/starter.h"

namespace csis::operations {

/// The project that `self-test` deploys: the standard-aws-posix template with one instance and one storage of
/// each type. `values.project` is its unique name, which is part of the name of every resource.
struct SelfTestProject
{
    static constexpr QLatin1StringView templateName{"standard-aws-posix"};
    static constexpr QLatin1StringView namePrefix{"self-test-"};

    live::StarterValues values;
    QString instanceType;

    QString role() const;
    QString dataBucket() const;
    QString stateBucket() const;
    /// What it creates, one line each.
    QStringList resources() const;
    /// The permissions of any self-test in this region.
    aws::PolicyScope policyScope() const;
    /// A file of the template, changed for the test.
    Result<QByteArray> file(const QString &path, const QByteArray &original) const;
};

} // namespace csis::operations
