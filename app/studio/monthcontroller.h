// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/studio/backgroundcommand.h"
#include "widgets/overview/costtab.h"

namespace csis::studio {

/// Runs `cost --month` for the month that the Cost tab asks for.
class MonthController : public QObject
{
public:
    MonthController(shell::Workspace *workspace, shell::CostTab *tab, InvocationFactory invocation);

private:
    void cancel();
    void takeReport(const QString &errors);

    shell::CostTab *m_tab;
    InvocationFactory m_invocation;
    BackgroundCommand m_command;
    QByteArray m_output;
    int m_generation = 0;
};

} // namespace csis::studio
