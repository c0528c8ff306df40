// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/forecast.h"

#include <QCoreApplication>

namespace csis::pending {

/// Says who gains or loses access. People with the same change on the same instances share a sentence.
class AccessText
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::AccessText)

public:
    /// Root access and restored access come first, and the largest groups last.
    static QStringList sentences(const QList<events::PendingItem> &items);

private:
    static QString sentence(const AccessChange &change, const QStringList &people,
                            const QStringList &instances);
};

} // namespace csis::pending
