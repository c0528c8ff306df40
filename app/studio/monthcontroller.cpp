// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/monthcontroller.h"

#include "widgets/workspace/elsewhere.h"

using namespace Qt::StringLiterals;

namespace csis::studio {

MonthController::MonthController(shell::Workspace *workspace, shell::CostTab *tab,
                                 InvocationFactory invocation)
    : QObject(tab), m_tab(tab), m_invocation(std::move(invocation))
{
    connect(tab, &shell::CostTab::monthAsked, this, [this](QDate month) {
        cancel();
        m_command.start(m_invocation({u"cost"_s, u"--json"_s, u"--month="_s + month.toString(u"yyyy-MM")}));
    });
    connect(&m_command, &BackgroundCommand::output, this,
            [this](const QByteArray &bytes) { m_output += bytes; });
    connect(&m_command, &BackgroundCommand::finished, this,
            [this](int, const QString &errors) { takeReport(errors); });
    for (const auto signal : {&shell::Workspace::projectChanged, &shell::Workspace::targetChanged})
        connect(workspace, signal, this, &MonthController::cancel);
}

void MonthController::cancel()
{
    ++m_generation;
    m_command.cancel();
    m_output.clear();
}

void MonthController::takeReport(const QString &errors)
{
    const auto read = [output = m_output, errors]() -> Result<overview::UsageReport> {
        if (const auto report = overview::UsageReport::fromOutput(output))
            return *report;
        return failure(u"cost.unreadable"_s,
                       errors.isEmpty() ? shell::CostTab::tr("The command gave no result.") : errors);
    };
    shell::workElsewhere(this, read, [this, generation = m_generation](const auto &report) {
        if (generation == m_generation)
            m_tab->setReport(*report);
    });
}

} // namespace csis::studio
