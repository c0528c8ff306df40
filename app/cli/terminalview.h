// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"

#include <QHash>
#include <QMap>

namespace csis::cli {

/// Shows a run to a person: one status line while it works, each plan with its gate result, and a summary.
class TerminalView
{
public:
    TerminalView();

    void message(const QString &text);

    // For events::deliver().
    void take(const events::RunStarted &started) { m_run = started; }
    void take(const events::StepsPlanned &planned);
    void take(const events::StepStarted &started);
    void take(const events::StepFinished &finished);
    void take(const events::Output &output);
    void take(const events::ResourceProgress &progress);
    void take(const events::Plan &plan);
    void take(const events::Gate &gate);
    void take(const events::Ask &ask);
    void take(const events::Resources &found);
    void take(const events::Forecast &forecast) { m_forecast = forecast; }
    void take(const events::Remaining &remaining) { m_remaining = remaining; }
    void take(const events::RunFinished &finished);

private:
    enum class Color { None = 0, Bold = 1, Red = 31, Green = 32, Yellow = 33 };

    void line(const QString &text, Color color = Color::None);
    void drawStatus() const;
    void showChange(const events::Change &change);
    void showFailure(const events::RunFinished &finished);

    bool m_redraws;
    bool m_colors;
    events::RunStarted m_run;
    QHash<QString, events::Step> m_steps;
    QHash<QString, QString> m_output;                 ///< the end of each step's output
    QMap<QString, QString> m_status;                  ///< by root module
    QHash<QString, std::pair<int, int>> m_operations; ///< done and planned, by root module
    QStringList m_changed;
    QStringList m_applied;
    QStringList m_resources;
    events::Forecast m_forecast;
    std::optional<events::Remaining> m_remaining;
    QStringList m_messages;
    QString m_failedStep;
};

} // namespace csis::cli
