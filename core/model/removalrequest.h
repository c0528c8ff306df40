// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"

namespace csis::model {

/// One entry of `removed`: what the user decided about a resource whose entry is gone.
struct RemovalRequest
{
    QString kind; ///< "storage" or "instance"
    QString name; ///< for the reader; only the ID selects the resource
    QString id;
    bool keep = false;
    bool finalSnapshot = false;
};

const schema::Kind &removalRequestKind();

} // namespace csis::model
