// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>
#include <QToolButton>

namespace csis::look {

/// What an item costs. Both parts are plain text.
struct Price
{
    QString amount;
    QStringList breakdown;
};

/// Shows a price, and opens its breakdown on a click. It is hidden while it has no amount.
class PriceButton : public QToolButton
{
    Q_DECLARE_TR_FUNCTIONS(csis::look::PriceButton)
public:
    explicit PriceButton(QWidget *parent = nullptr);

    void setPrice(const Price &price);

private:
    void showBreakdown();

    QString m_breakdown;
};

} // namespace csis::look
