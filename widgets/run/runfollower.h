// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/runreview/reviewbuilder.h"
#include "core/events/codec.h"
#include "widgets/log/linestore.h"
#include "widgets/run/runchoice.h"
#include "widgets/run/runmodel.h"

#include <QObject>
#include <QTimer>

namespace csis::run {

/// Follows one run: its stream becomes the state, the step tree and one log a step. Works in short slices, so a flood
/// of output never holds the window.
class RunFollower : public QObject
{
    Q_OBJECT
public:
    explicit RunFollower(QObject *parent = nullptr);

    /// Forgets the run before; a new one is about to start, or one that is known from its folder is to be read.
    /// `attached`: the run is no child of this window; it is read from its folder and cannot be answered.
    void begin(const RunChoice &choice, bool attached = false);
    /// Shows nothing, as before the first run.
    void forget();
    bool isAttached() const { return m_attached; }
    /// How long steps took in earlier runs.
    void setExpected(const QHash<QString, double> &seconds);
    void feed(const QByteArray &bytes);
    /// What the worker writes beside its events.
    void feedError(const QByteArray &bytes);
    void stopStage(const QString &stage);
    void childEnded(int exitCode, bool byUser);
    /// The run counts as active until `isReady` returns true. Call resume() when it might.
    void setEndCondition(std::function<bool()> isReady) { m_isReadyToEnd = std::move(isReady); }
    void resume() { m_work.start(); }
    void answered(bool yes);
    void setPlanDetails(const QString &root, const runreview::PlanDetails &details);
    const runreview::ReviewBuilder &review() const { return m_review; }
    /// Grows with each change of review().
    quint64 reviewRevision() const { return m_reviewRevision; }

    /// The end of what the process wrote beside its events.
    QString errorOutput() const { return QString::fromUtf8(m_errorTail).trimmed(); }

    const RunState &state() const { return m_state; }
    const RunChoice &choice() const { return m_choice; }
    RunModel *model() { return &m_model; }
    /// The log of a step; of the run itself for an empty id.
    log::LogDocument *log(const QString &step);

Q_SIGNALS:
    void changed();
    void stepStarted(const QString &step);
    void asked(const csis::events::Ask &asked);
    void reviewChanged();
    /// Asks for setPlanDetails().
    void planMade(const csis::events::Plan &plan);
    void finished();

private:
    void work();
    void take(const events::Event &event);
    void refresh();

    RunChoice m_choice;
    events::Decoder m_reader;
    RunState m_state;
    runreview::ReviewBuilder m_review;
    quint64 m_reviewRevision = 0;
    QByteArray m_errorTail;
    RunModel m_model;
    QHash<QString, log::LogDocument *> m_logs;
    QByteArray m_pending;
    qsizetype m_taken = 0;
    QTimer m_work;
    QTimer m_clock;
    std::optional<std::pair<int, bool>> m_end;
    std::function<bool()> m_isReadyToEnd;
    QHash<QString, double> m_expected;
    bool m_attached = false;
};

} // namespace csis::run
