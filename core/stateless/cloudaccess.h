// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/lister.h"
#include "core/stateless/planview.h"

namespace csis::stateless {

/// Access to AWS, supplied by a worker. `provider` is the alias of a provider configuration.
struct CloudAccess
{
    QMap<QString, CloudPlace> places;
    std::function<Transport(const QString &provider)> transport = {};
    /// Compares an S3 object with its configured content.
    std::function<Result<bool>(const QString &provider, const PlannedInstance &object)> hasSameBody = {};
};

} // namespace csis::stateless
