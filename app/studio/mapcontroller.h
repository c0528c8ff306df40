// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"
#include "widgets/mappage/mappage.h"

#include <QObject>
#include <QSet>
#include <QThreadPool>

#include <stop_token>

namespace csis::studio {

/// Builds and lays out the map off the UI thread. A new request cancels the previous one.
class MapController : public QObject
{
    Q_OBJECT
public:
    explicit MapController(shell::MapPage *page);
    ~MapController() override;

private:
    void layOut(const rules::VerdictPtr &verdict, const QList<desk::MapMark> &marks,
                const QSet<QString> &expanded);

    shell::MapPage *m_page;
    std::stop_source m_stop;
    QThreadPool m_pool;
};

} // namespace csis::studio
