// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/model/item.h"

namespace csis::model {

/// The one of `kinds` that `word` names in the singular or the plural, or an empty string.
QString kindNamed(const QString &word, const QStringList &kinds);

/// Reads NAME or KIND:NAME. Without one of `kinds`, the kind is empty and the whole word is the name.
ItemRef parseItemName(const QString &word, const QStringList &kinds);

/// As in "storage:data", or only the name if the kind is empty.
QString qualifiedName(const ItemRef &item);

/// The error for a name that all of `items` have. It lists the choices.
QString ambiguousNameText(const QList<ItemRef> &items);

} // namespace csis::model
