// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/accountlist.h"
#include "core/meta/instancecontents.h"
#include "core/meta/revocation.h"

// Accounts as lists of grants, of which only the user and `what` count here.
namespace csis::aws {

using Grants = QList<meta::Grant>;

inline constexpr QLatin1StringView loginGrant{"login"};
inline constexpr QLatin1StringView sudoGrant{"sudo"};

/// A key's comment grants nothing, so it is left out.
QString keyDigest(const QString &key);

Grants grantsOf(const QMap<QString, meta::AccountRecord> &accounts);
Grants grantsOf(const AccountList &list);
/// The grant may have a former name of its user.
bool hasGrant(const AccountList &list, const meta::Grant &grant);

void removeGrants(QMap<QString, meta::AccountRecord> &accounts, const Grants &grants);
/// The same for the text of a declaration. reconciler/revocation.py does this on an instance.
QString withoutGrants(const QString &declaration, const Grants &grants);

/// The values of the parameters in which tfmodules/aws_instance publishes a declaration.
QStringList publishedParts(const QString &declaration);
/// Nothing if the parts do not belong together. Further parts are ignored.
std::optional<QString> joinedParts(const QStringList &parts);

} // namespace csis::aws
