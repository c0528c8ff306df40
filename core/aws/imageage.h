// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/records.h"

#include <QDateTime>

namespace csis::aws {

/// From this age on, an AMI has missed enough security updates to be worth a word.
inline constexpr int oldImageMonths = 3;

/// The whole months for which the AMI has existed at least; 0 if meta-state has no date for it.
int imageMonths(const meta::MetaState &meta, const QString &ami, const QDateTime &now);

} // namespace csis::aws
