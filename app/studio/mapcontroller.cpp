// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "app/studio/mapcontroller.h"

#include "core/base/result.h"
#include "widgets/effect/pendinglines.h"
#include "workers/desk/graphviz.h"

#include <QtConcurrentRun>

namespace csis::studio {

MapController::MapController(shell::MapPage *page) : m_page(page)
{
    m_pool.setMaxThreadCount(1);
    connect(page, &shell::MapPage::layoutAsked, this, &MapController::layOut);
}

MapController::~MapController()
{
    m_stop.request_stop();
}

void MapController::layOut(const rules::VerdictPtr &verdict, const QList<desk::MapMark> &marks,
                           const QSet<QString> &expanded)
{
    m_stop.request_stop();
    m_stop = {};
    const std::stop_token stop = m_stop.get_token();
    const auto work = [=]() -> Result<desk::MapGraph> {
        if (stop.stop_requested())
            return {};
        return desk::layOutMap(desk::buildMap(*verdict, shell::pendingMarks(*verdict) + marks, expanded),
                               stop);
    };
    QtConcurrent::run(&m_pool, work).then(this, [this, stop](const Result<desk::MapGraph> &graph) {
        if (!stop.stop_requested())
            m_page->setGraph(graph);
    });
}

} // namespace csis::studio

#include "moc_mapcontroller.cpp"
