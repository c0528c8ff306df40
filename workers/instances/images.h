// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/recordchanges.h"

namespace csis::runs {

/// Before a real run: records the AMI of each stock image that has none yet, whose lookup changed, or that an
/// instance follows. `scope` limits this to one runtime. Reports one line per newly recorded AMI.
Result<void> resolveStockImages(LoadedTree &tree, const QString &scope,
                                const std::function<void(const QString &)> &report);

/// `upgrade`: looks a stock image up again, then moves an instance's pin. Other images go straight to
/// upgradePin.
CommandAnswer upgradeWithLookup(const TreeOptions &options, const operations::Upgrade &upgrade);

/// `image register`: records an AMI that was baked elsewhere as the newest build of an image.
CommandAnswer registerImage(const TreeOptions &options, const QString &name, const QString &ami,
                            const QString &runtimeName);

/// `replace`: makes the next apply re-create an instance from the build it is pinned to.
CommandAnswer scheduleReplacement(const TreeOptions &options, const QString &name, bool cancel);

/// What an instance without a pin should have booted: `booted` itself if that AMI belongs to the instance's
/// image, otherwise a description that no AMI ID equals.
QString expectedImage(const MachineAccess &access, const LoadedTree &tree, const QString &booted);

} // namespace csis::runs
