// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/schema/field.h"

namespace csis::model {

// What people ask for with keys that do not exist, and the answer to each.

QList<schema::Wish> projectWishes();
QList<schema::Wish> instanceWishes();
QList<schema::Wish> storageWishes();
QList<schema::Wish> userWishes();

} // namespace csis::model
