// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/iampolicy.h"
#include "core/meta/records.h"

#include <QCoreApplication>

namespace csis::aws {

/// The instances that one user can use, as declared. The pointers are into the configuration.
struct MemberAccess
{
    const model::User *user = nullptr; ///< has a uid
    QString project;                   ///< the value of the project's tag
    QList<const model::Instance *> instances;
    QList<const model::Instance *> unmanaged; ///< without member tags, so no member can use them

    /// Errors: "member.setting", "member.unknown", "member.no-uid".
    static Result<MemberAccess> of(const config::Configuration &configuration, const meta::MetaState &meta,
                                   const QString &name);

    /// The policy to see, start, stop and log in to the instances whose tags list the user. It names no
    /// instance, so it stays valid when they change.
    QJsonObject policy(const PolicyScope &scope) const;
    /// A sentence about `unmanaged`, if there are any.
    QStringList notes() const;

    Q_DECLARE_TR_FUNCTIONS(csis::aws::MemberAccess)
};

} // namespace csis::aws
