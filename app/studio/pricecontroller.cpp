// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/pricecontroller.h"

#include "core/cost/costtext.h"
#include "workers/cloud/pricelist.h"

#include <QAction>
#include <QJsonDocument>
#include <QtConcurrentRun>
#include <QTimer>

#include <utility>

using namespace Qt::StringLiterals;

namespace csis::studio {

PriceController::PriceController(shell::Workspace *workspace, InvocationFactory invocation)
    : QObject(workspace), m_workspace(workspace)
{
    using shell::Workspace;
    const auto isCloud = [workspace] { return workspace->target() == run::Target::Cloud; };
    // A failure needs no message here: the estimate always names the source and date of its prices.
    const auto fetch = [this, isCloud, invocation = std::move(invocation)] {
        m_output.clear();
        showSpending();
        if (isCloud() && !m_workspace->root().isEmpty())
            m_command.start(invocation({u"cost"_s, u"--json"_s, u"--declared"_s}));
        else
            m_command.cancel();
    };
    connect(workspace, &Workspace::projectChanged, this, fetch);
    connect(workspace, &Workspace::targetChanged, this, fetch);
    auto *hourly = new QTimer(this); // AWS updates the spending a few times a day
    hourly->callOnTimeout(this, fetch);
    hourly->start(std::chrono::hours(1));
    connect(&m_command, &BackgroundCommand::output, this,
            [this](const QByteArray &bytes) { m_output += bytes; });
    connect(&m_command, &BackgroundCommand::finished, this, &PriceController::showSpending);
    connect(&m_command, &BackgroundCommand::finished, this, &PriceController::readCache);
    connect(workspace->action(u"tools.prices"_s), &QAction::triggered, this, [workspace, isCloud] {
        if (isCloud())
            Q_EMIT workspace->commandAsked({tr("Update prices"),
                                            tr("Fetches on-demand prices from the AWS Price List."),
                                            {u"cost"_s, u"--refresh"_s, u"--declared"_s}});
        else
            workspace->showMessage(look::MessageBar::Kind::Info,
                                   tr("Prices come from AWS. Select the Cloud target to update them."));
    });
    readCache();
}

void PriceController::showSpending()
{
    const QJsonDocument json = QJsonDocument::fromJson(m_output);
    const QJsonValue spent = json["account_spent"_L1];
    Q_EMIT spendingChanged(
        m_workspace->target() != run::Target::Cloud
            ? QString()
            : cost::CostText::spending(spent.isDouble() ? std::optional(spent.toDouble()) : std::nullopt,
                                       json["account_budget"_L1].toDouble()));
}

void PriceController::readCache()
{
    QtConcurrent::run([] { return cloud::cachedPrices(); }).then(this, [this](const cost::PriceBook &prices) {
        if (std::exchange(m_prices, prices) != prices)
            Q_EMIT changed(prices);
    });
}

} // namespace csis::studio

#include "moc_pricecontroller.cpp"
