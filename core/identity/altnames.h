// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis::identity {

/// Whether a name can be an alternative host name. Only such names may be passed to altNamesScript().
bool isAltName(const QString &name);

/// A script that waits for the first boot and the enrollment, adds names to `AltNames` in the settings of
/// Okta's server agent, and restarts the agent. Names that are there already are kept.
QString altNamesScript(const QStringList &names, int waitSeconds);

} // namespace csis::identity
