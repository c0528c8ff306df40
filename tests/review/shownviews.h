// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/plainmessage.h"
#include "widgets/effect/pendinglines.h"
#include "widgets/statepage/deployedmodel.h"

namespace csis::test {

/// The text of each of Studio's views, by its name.
inline QMap<QByteArray, QString> shownViews(const rules::Verdict &verdict,
                                            const operations::DeploymentStatus &status = {})
{
    QMap<QByteArray, QString> shown{
        {"Problems", {}}, {"outline", {}}, {"Effect", {}}, {"Map", {}}, {"State", {}}};
    const shell::ViewsPtr views = shell::viewsOf(verdict, {}, nullptr);
    for (const Diagnostic &problem : verdict.diagnostics)
        shown["Problems"] += formatDiagnostic(withPlainMessage(problem)) + u'\n';
    for (const auto &group : views->outline->groups) {
        for (const outline::OutlineRowPtr &row : group)
            shown["outline"] += row->badges.testFlag(outline::Pending) ? row->note + u'\n' : QString();
    }
    for (const shell::EffectLine &line : views->effects.lines)
        shown["Effect"] += line.text + u'\n';
    for (const desk::MapNode &node : desk::buildMap(verdict, shell::pendingMarks(verdict), {}).nodes)
        shown["Map"] += node.notes.join(u'\n');
    const shell::LiveStatus live(nullptr);
    shell::DeployedModel state(&live, nullptr);
    state.setRows(shell::deployedRows(verdict, status), views);
    for (const shell::DeployedRow &row : state.rows()) {
        for (int column = 0; column < shell::DeployedModel::ColumnCount; ++column)
            shown["State"] += state.text(row, column) + u'|';
        shown["State"] += u'\n';
    }
    return shown;
}

} // namespace csis::test
