// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/operations/deployment.h"

#include <QCoreApplication>

namespace csis::overview {

/// Names a snapshot in a list from which one is chosen.
class SnapshotLabel
{
    Q_DECLARE_TR_FUNCTIONS(csis::overview::SnapshotLabel)

public:
    /// When and why it was taken, and its ID.
    static QString of(const operations::SnapshotStatus &snapshot);

private:
    static QString purposeOf(const operations::SnapshotStatus &snapshot);
};

} // namespace csis::overview
