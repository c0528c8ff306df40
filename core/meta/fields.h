// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/shape.h"

#include <QJsonValue>

// fields.cpp describes each typed field of meta-state once. These functions are derived from that, for the
// types at its end.
namespace csis::meta {

/// An absent or null key leaves its member at the default.
template<class T> T decode(const yaml::Record &record);
/// Unknown keys are kept, and so is the encryption of unchanged values. Both come from the member `raw`, or
/// else from `before`.
template<class T> yaml::Record encode(const T &value, const yaml::Record &before = {});
template<class T> Shape shapeFor();

QJsonValue jsonOf(const yaml::Record &record);

} // namespace csis::meta
