// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/live/overlaycheck.h"

#include "core/base/remedies.h"
#include "core/config/inactiveoverlays.h"
#include "core/config/syntaxerrors.h"
#include "core/rules/overlayproblems.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"

namespace csis::live {
namespace {

QList<Diagnostic> overlayProblemsForStudio(const config::SourceTree &tree, const QStringList &active,
                                           Clock::Instant started, const std::stop_token &stop)
{
    const files::SystemEnvironment environment;
    const files::DiskFiles disk;
    secrets::Opener opener(environment, disk);
    QList<Diagnostic> problems = rules::validateInactiveOverlays(tree,
                                                                 {.overlays = active,
                                                                  .undeclare = {},
                                                                  .environment = &environment,
                                                                  .started = started,
                                                                  .opener = &opener},
                                                                 stop);
    config::explainSlips(problems, tree.files);
    for (Diagnostic &problem : problems)
        problem.message = withoutCodeMarks(problem.advice.sentenceOr(problem.message));
    return problems;
}

} // namespace

OverlayCheck::OverlayCheck()
{
    m_pool.setMaxThreadCount(1);
    m_pause.setSingleShot(true);
    m_pause.setInterval(std::chrono::milliseconds(150));
    QObject::connect(&m_pause, &QTimer::timeout, &m_pause,
                     [this] { m_pool.start(std::exchange(m_work, {})); });
}

OverlayCheck::~OverlayCheck()
{
    m_stop.request_stop();
    m_pool.waitForDone();
}

void OverlayCheck::request(const rules::Verdict &verdict, Clock::Instant started, const Receiver &receiver)
{
    m_pause.stop();
    std::exchange(m_stop, {}).request_stop();
    const QStringList active = verdict.loaded.configuration->overlays;
    if (config::inactiveOverlays(verdict.tree, active).isEmpty())
        return;
    m_work = [this, tree = verdict.tree, active, started, receiver, stop = m_stop.get_token()] {
        const QList<Diagnostic> problems = overlayProblemsForStudio(tree, active, started, stop);
        const auto deliver = [receiver, problems, stop] {
            if (!stop.stop_requested())
                receiver(problems);
        };
        QMetaObject::invokeMethod(&m_pause, deliver, Qt::QueuedConnection);
    };
    m_pause.start();
}

QList<Diagnostic> OverlayCheck::carriedOver(const rules::Verdict &before, const rules::Verdict &now)
{
    QList<Diagnostic> problems = before.overlayProblems;
    if (problems.isEmpty())
        return {};
    const QStringList inactive = config::inactiveOverlays(now.tree, now.loaded.configuration->overlays);
    // In an edited file, their positions and quick fixes would be wrong.
    problems.removeIf([&](const Diagnostic &problem) {
        const QString &file = problem.where.file;
        return !inactive.contains(file) || before.tree.files.value(file) != now.tree.files.value(file);
    });
    return problems;
}

} // namespace csis::live
