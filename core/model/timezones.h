// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QTimeZone>

namespace csis::model {

/// The target of an IANA alias, such as America/New_York for US/Eastern. Any other name is unchanged. Many
/// systems install the aliases only on request.
QString primaryZoneName(const QString &name);

/// Whether it is in the built-in tables, which can lack a new zone. This reads no file.
bool isKnownTimeZone(const QString &name);

/// Whether IANA could have added a zone of that name.
bool isPossibleTimeZone(const QString &name);

/// Invalid if this computer lacks the zone.
QTimeZone timeZoneOf(const QString &name);

} // namespace csis::model
