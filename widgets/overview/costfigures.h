// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/overview/ledgertext.h"

#include <QWidget>

class QGridLayout;

namespace csis::shell {

/// The totals of a month, side by side.
class CostFigures : public QWidget
{
public:
    CostFigures();

    void setFigures(const QList<overview::LedgerText::Figure> &figures);

private:
    void rebuild();

    QGridLayout *m_grid;
    QList<overview::LedgerText::Figure> m_figures;
};

} // namespace csis::shell
