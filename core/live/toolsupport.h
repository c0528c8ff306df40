// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QDate>

namespace csis::live {

/// A sentence if this version of OpenTofu no longer gets security fixes, and otherwise nothing.
QString endOfSupport(const QString &product, const QString &version, QDate today);

} // namespace csis::live
