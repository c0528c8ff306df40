// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/cost/prices.h"
#include "core/schema/field.h"
#include "widgets/forms/suggestionlist.h"

#include <QHash>

namespace csis::shell {

/// The instance types with their descriptions, priced for each of the project's runtimes.
class MachineTypeLists
{
public:
    MachineTypeLists() = default;
    /// Keeps the lists of `before` that still apply, so that an open drop-down list is not reset by a
    /// validation.
    MachineTypeLists(const config::Configuration &project, const cost::PriceBook &prices,
                     const MachineTypeLists &before);

    /// Null unless `field` holds an instance type. `item` selects the region; without it, that is the default
    /// runtime's.
    forms::Suggestions suggestions(const schema::Field &field, const model::Item *item = nullptr) const;

private:
    cost::PriceBook m_prices;
    QHash<QString, forms::Suggestions> m_byRegion;
    QHash<QString, QString> m_regionByRuntime;
    QString m_defaultRegion;
};

} // namespace csis::shell
