// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/builder.h"

namespace csis::model {

/// `state_backends` of `type: stateless`.
struct StatelessBackend : Builder
{
    QString estatePrefix; ///< empty: the project's ID
    QString leaseStore;
};

const schema::Kind &statelessBackendKind();

} // namespace csis::model
