// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDateTime>
#include <QJsonObject>
#include <QString>

namespace csis::aws {

/// The programs of core/aws/reconciler, as the build has packed them.
extern const QLatin1StringView completeProgram;
extern const QLatin1StringView fetchingProgram; ///< smaller: without declared packages and plain NFS
extern const QLatin1StringView offlineProgram;  ///< smaller still: it cannot read Parameter Store
extern const QLatin1StringView requestProgram;
extern const QLatin1StringView upkeepProgram; ///< idle stop and security updates

inline constexpr QLatin1StringView reconcilerPath{"/usr/local/sbin/csis-reconcile"};

/// Shell lines that install one of the first three. They need no escaping in a template.
QString reconcilerInstaller(QLatin1StringView program);

/// One command for `sh` that carries out a request of reconciler/request.py, unless it starts after
/// `deadline`.
QString reconcilerCommand(QJsonObject request, const QDateTime &deadline);

} // namespace csis::aws
