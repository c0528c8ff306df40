// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>

namespace csis::stateless {

/// The user's dependency lock file, plus the providers that only the working copy's lock file has.
QByteArray withNewProviders(const QByteArray &original, const QByteArray &copy);

/// The user's dependency lock file, without the providers of which the working copy's has another version.
QByteArray withoutUpgradedProviders(const QByteArray &original, const QByteArray &copy);

} // namespace csis::stateless
