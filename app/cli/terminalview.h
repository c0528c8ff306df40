// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "workers/runs/events.h"

#include <QHash>
#include <QMap>

namespace csis::cli {

/// Shows a run to a person: one status line while it works, each plan with its gate result, and a summary.
class TerminalView : public runs::EventSink
{
public:
    TerminalView();

    void event(const QJsonObject &event) override;
    void message(const QString &text);

private:
    enum class Color { None = 0, Bold = 1, Red = 31, Green = 32, Yellow = 33 };

    void line(const QString &text, Color color = Color::None);
    void drawStatus() const;
    void stepStarted(const QJsonObject &step);
    void stepFinished(const QJsonObject &step, const QJsonObject &event);
    void showOutput(const QString &step, const QString &text);
    void showPlan(const QJsonObject &gate);
    void showChange(const QJsonObject &change);
    void showSummary(const QJsonObject &event);
    void showFailure(const QJsonObject &event);

    bool m_redraws;
    bool m_colors;
    QJsonObject m_run;
    QHash<QString, QJsonObject> m_steps;
    QHash<QString, QString> m_output; ///< the end of each step's output
    QMap<QString, QString> m_status;  ///< by root module
    QHash<QString, QJsonObject> m_counts;
    QStringList m_changed;
    QStringList m_applied;
    QStringList m_resources;
    QStringList m_messages;
    QString m_failedStep;
};

} // namespace csis::cli
