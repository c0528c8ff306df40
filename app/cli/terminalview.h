// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/events/events.h"
#include "core/runreview/review.h"

#include <QElapsedTimer>
#include <QHash>
#include <QMap>
#include <QMutex>

namespace csis::cli {

/// Shows the progress of a run: a status line while it works, and one line for each finished item.
class TerminalView
{
public:
    enum class Color { None = 0, Bold = 1, Red = 31, Green = 32, Yellow = 33 };

    /// Colors and the status line need a terminal, and no other output in between.
    explicit TerminalView(bool isOnlyOutput);

    void message(const QString &text, Color color = Color::None);
    bool hasSaid(const QString &text) const;
    /// Leaves the cursor after the question.
    void prompt(const QString &question) const;
    /// Call it before the apply that changes this item.
    void follow(const runreview::ChangeRow &item);
    /// Shows the errors of a step that failed, and names its log. Returns what usually helps.
    QString showFailure(const QString &stepId);

    // For events::deliver().
    void take(const events::RunStarted &started) { m_run = started; }
    void take(const events::StepsPlanned &planned);
    void take(const events::StepStarted &started);
    void take(const events::StepFinished &finished);
    void take(const events::Output &output);
    void take(const events::ResourceProgress &progress);
    void take(const events::RunFinished &);

private:
    /// An item of an apply that is running.
    struct Followed
    {
        runreview::ChangeRow item;
        QStringList operations; ///< the address of each one that is left; a replacement has two
        QElapsedTimer timer;    ///< from the first one
    };

    void drawStatus() const;
    void showResult(const Followed &followed, bool isDone);

    bool m_isOnlyOutput;
    bool m_redraws;
    bool m_colors;
    events::RunStarted m_run;
    QHash<QString, events::Step> m_steps;
    QHash<QString, QString> m_output; ///< the end of each step's output
    QMap<QString, QString> m_status;  ///< by root module
    QList<Followed> m_followed;
    mutable QMutex m_messagesMutex; ///< workers report from their own threads
    QStringList m_messages;
};

} // namespace csis::cli
