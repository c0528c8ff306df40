// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "core/cost/prices.h"
#include "widgets/workspace/workspace.h"

#include <QObject>

namespace csis::studio {

/// Keeps Studio's prices equal to the cache. For the cloud target, it lets `cost` fetch missing or old
/// prices.
class PriceController : public QObject
{
    Q_OBJECT

public:
    PriceController(shell::Workspace *workspace, InvocationFactory invocation);

    void readCache();

Q_SIGNALS:
    void changed(const csis::cost::PriceBook &prices);
    /// Empty for the sandbox.
    void spendingChanged(const QString &text);

private:
    void showSpending();

    shell::Workspace *m_workspace;
    BackgroundCommand m_command;
    QByteArray m_output;
    cost::PriceBook m_prices;
};

} // namespace csis::studio
