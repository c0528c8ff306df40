// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <optional>

namespace csis::model {

/// How a storage or an instance behaves when its entry is renamed or removed.
struct RemovalPolicy
{
    bool protect = false;
    QString onRemove = QStringLiteral("destroy"); ///< "destroy" or "retain"
    QStringList movedFrom;                        ///< earlier names, as written
    std::optional<bool> finalSnapshot;            ///< as written; see aws::takesFinalSnapshot()
};

} // namespace csis::model
