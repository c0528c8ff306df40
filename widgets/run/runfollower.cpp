// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/run/runfollower.h"

#include <QElapsedTimer>

using namespace Qt::StringLiterals;

namespace csis::run {
namespace {

constexpr int sliceMilliseconds = 6;
constexpr qsizetype piece = 8 * 1024;

} // namespace

RunFollower::RunFollower(QObject *parent) : QObject(parent)
{
    connect(this, &RunFollower::reviewChanged, this, [this] { ++m_reviewRevision; });
    m_work.setInterval(0);
    connect(&m_work, &QTimer::timeout, this, &RunFollower::work);
    m_clock.setInterval(1000);
    connect(&m_clock, &QTimer::timeout, this, [this] {
        m_model.tick(QDateTime::currentDateTime());
        Q_EMIT changed();
    });
}

void RunFollower::begin(const RunChoice &choice, bool attached)
{
    m_attached = attached;
    m_choice = choice;
    m_reader = events::Decoder();
    m_review = {};
    m_errorTail.clear();
    m_state = {};
    m_state.phase = RunState::Phase::Starting;
    m_state.startedAt = QDateTime::currentDateTime();
    m_state.expected = m_expected;
    m_pending.clear();
    m_taken = 0;
    m_end.reset();
    m_model.setState(m_state);
    for (log::LogDocument *document : std::as_const(m_logs))
        document->clear();
    m_clock.start();
    Q_EMIT reviewChanged();
    Q_EMIT changed();
}

void RunFollower::forget()
{
    begin({});
    m_state = {};
    m_clock.stop();
    m_model.setState(m_state);
    Q_EMIT changed();
}

void RunFollower::setExpected(const QHash<QString, double> &seconds)
{
    m_expected = seconds;
    m_state.expected = seconds;
    Q_EMIT changed();
}

void RunFollower::feed(const QByteArray &bytes)
{
    m_pending.append(bytes);
    m_work.start();
}

void RunFollower::feedError(const QByteArray &bytes)
{
    constexpr qsizetype tailSize = 2000;
    m_errorTail = (m_errorTail + bytes).right(tailSize);
    log({})->feed(bytes);
}

log::LogDocument *RunFollower::log(const QString &step)
{
    log::LogDocument *&document = m_logs[step];
    if (!document)
        document = new log::LogDocument(this);
    return document;
}

void RunFollower::work()
{
    QElapsedTimer timer;
    timer.start();
    bool stateChanged = false;
    while (m_taken < m_pending.size() && timer.elapsed() < sliceMilliseconds) {
        const QByteArrayView next = QByteArrayView(m_pending).sliced(m_taken, std::min(piece, m_pending.size() - m_taken));
        m_taken += next.size();
        for (const events::Event &event : m_reader.feed(next)) {
            stateChanged = stateChanged || !event.as<events::Output>();
            take(event);
        }
    }
    if (m_taken >= m_pending.size()) {
        m_pending.clear();
        m_taken = 0;
        m_work.stop();
        if (m_end && (!m_isReadyToEnd || m_isReadyToEnd())) {
            m_state.childEnded(m_end->first, m_end->second);
            if (m_review.processEnded(m_end->second, errorOutput(), m_choice.isShutdown && m_end->first != 0))
                ++m_reviewRevision;
            m_end.reset();
            m_clock.stop();
            refresh();
            Q_EMIT finished();
            return;
        }
    }
    if (stateChanged)
        refresh();
}

void RunFollower::refresh()
{
    m_model.setState(m_state);
    Q_EMIT changed();
}

void RunFollower::take(const events::Event &event)
{
    if (m_review.addEvent(event))
        Q_EMIT reviewChanged();
    if (const auto *output = event.as<events::Output>()) {
        log(output->step)->feed(output->text.toUtf8());
        return;
    }
    m_state.apply(event);
    if (const auto *started = event.as<events::StepStarted>()) {
        m_model.setState(m_state);
        Q_EMIT stepStarted(started->step);
    } else if (const auto *question = event.as<events::Ask>()) {
        Q_EMIT asked(*question);
    } else if (const auto *plan = event.as<events::Plan>()) {
        if (!plan->path.isEmpty())
            Q_EMIT planMade(*plan);
    } else if (const auto *finding = event.as<Diagnostic>()) {
        log({})->note(severityName(finding->severity) + u": "_s + finding->message);
    } else if (const auto *other = event.as<events::Incompatible>()) {
        log({})->note(tr("cs-image-system uses protocol version %1, but Studio supports version %2. Update Studio.")
                          .arg(other->version)
                          .arg(events::protocolVersion));
    }
}

void RunFollower::stopStage(const QString &stage)
{
    m_state.stopStage = stage;
    m_state.phase = RunState::Phase::Stopping;
    log({})->note(stage == "interrupt"_L1   ? tr("Stop: waiting for OpenTofu/Terraform to finish and release its locks")
                  : stage == "terminate"_L1 ? tr("Stop: sent the terminate signal")
                                            : tr("Stop: killed the run"));
    refresh();
}

void RunFollower::setPlanDetails(const QString &root, const runreview::PlanDetails &details)
{
    m_review.setPlanDetails(root, details);
    Q_EMIT reviewChanged();
}

void RunFollower::answered(bool yes)
{
    if (m_state.asked)
        m_review.take(events::Answer{m_state.asked->id, m_state.asked->root, yes ? events::Answer::Choice::Yes : events::Answer::Choice::No});
    Q_EMIT reviewChanged();
    m_state.asked.reset();
    refresh();
}

void RunFollower::childEnded(int exitCode, bool byUser)
{
    m_end = {exitCode, byUser};
    m_work.start();
}

} // namespace csis::run

#include "moc_runfollower.cpp"
