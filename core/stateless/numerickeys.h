// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// A tag does not tell the `for_each` key "0", a numeric key, from the index 0. The declared instances usually
// settle that, but the old address of a move is no longer declared.
#pragma once

#include "core/stateless/planview.h"

namespace csis::stateless {

/// The address of a resource or module as it is read from a tag: each numeric key is an index.
QString asTagged(QString address);

/// The numeric keys in the address of a resource or module, each after the declaration that it belongs to.
QSet<QString> numericKeysOf(const QString &address);

/// Turns the indexes of an address from a tag back into these keys.
Address withNumericKeys(const Address &tagged, const QSet<QString> &keys);

/// For each instance with a numeric key in a block or module that the plan moves: its earlier address, by the
/// one that is `declared` now.
QMap<QString, Address> movedNumericKeys(const PlanView &view, const QList<Address> &declared);

} // namespace csis::stateless
