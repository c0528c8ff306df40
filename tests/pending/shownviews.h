// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/cost/costtext.h"
#include "core/overview/overviewtext.h"
#include "widgets/effect/pendinglines.h"
#include "widgets/overview/rowcells.h"
#include "widgets/workspace/views.h"
#include "workers/live/shownproblems.h"

namespace csis::test {

/// The text of each of Studio's views, by its name.
inline QMap<QByteArray, QString> shownViews(const rules::Verdict &verdict,
                                            const operations::DeploymentStatus &status = {})
{
    QMap<QByteArray, QString> shown{
        {"Problems", {}}, {"outline", {}}, {"Effect", {}}, {"Map", {}}, {"State", {}}};
    const shell::ViewsPtr views = shell::viewsOf(verdict, {}, nullptr);
    for (const Diagnostic &problem : live::withShownProblems(verdict).diagnostics)
        shown["Problems"] += formatDiagnostic(problem) + u'\n';
    for (const auto &group : views->outline->groups) {
        for (const outline::OutlineRowPtr &row : group)
            shown["outline"] += row->badges.testFlag(outline::Pending) ? row->note + u'\n' : QString();
    }
    for (const shell::EffectLine &line : views->effects.lines)
        shown["Effect"] += line.text + u'\n';
    for (const desk::MapNode &node : desk::buildMap(verdict, shell::pendingMarks(verdict), {}).nodes)
        shown["Map"] += node.notes.join(u'\n');
    const shell::LiveStatus live(nullptr);
    overview::Facts facts{.status = status, .now = QDateTime::currentDateTimeUtc()};
    facts.setProject(verdict);
    const overview::Summary summary = overview::summarize(facts);
    for (overview::DeployedRow row : summary.rows) {
        using namespace Qt::StringLiterals;
        using overview::OverviewText;
        row.state = u"running"_s; // so that it has a next stop
        const shell::RowCells cells(summary, live, row);
        shown["State"] += QStringList{row.item.name,
                                      OverviewText::type(row),
                                      row.monthly ? cost::CostText::amount(*row.monthly) : QString(),
                                      OverviewText::backup(row, facts.now),
                                      OverviewText::stopping(row, facts.now),
                                      cells.note().detail,
                                      u"\n"_s}
                              .join(u'|');
    }
    return shown;
}

} // namespace csis::test
