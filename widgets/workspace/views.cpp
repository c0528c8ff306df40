// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/effect/pendinglines.h"
#include "widgets/workspace/views.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::shell {

ViewsPtr viewsOf(const rules::Verdict &latest, const QStringList &files, const ViewsPtr &before, const cost::PriceBook &prices)
{
    auto made = std::make_shared<Views>();
    made->shown = shownProject(latest, before ? before->shown : ShownProject());
    const rules::Verdict &verdict = *made->shown.verdict;
    made->prices = prices;
    made->effects = effectsOf(verdict, readSentences, before ? before->effects : Effects());
    if (before)
        made->machineTypes = before->machineTypes;
    if (const auto &project = verdict.loaded.configuration) {
        made->cost = cost::estimate(*project, verdict.meta, prices);
        if (before && !made->shown.loads) { // a half-typed name can separate items from the builder that prices them
            for (const cost::ItemCost &earlier : before->cost.items) {
                if (!made->cost.find(earlier.item) && project->item(earlier.item))
                    made->cost.append(earlier);
            }
        }
        QList<model::ItemRef> changed;
        for (const pending::Pending &item : verdict.pending.items) {
            if (item.action != pending::Pending::Action::Create)
                changed.append(item.ref());
        }
        made->appliedCost = cost::estimateApplied(*project, verdict.meta, prices, changed);
        made->machineTypes = MachineTypeLists(*project, prices, made->machineTypes);
    }
    made->roots = rootModulesOf(verdict, before ? before->roots : RootModules());
    outline::OutlineContent content;
    for (const RootModule &one : std::as_const(made->roots.list))
        content.roots.append({one.builder, one.region, one.changes, one.isInRun, one.isEdited});
    for (const QString &overlay : verdict.run.overlays)
        content.activeOverlays.append(QDir(verdict.tree.root).relativeFilePath(overlay));
    content.configuration = verdict.loaded.configuration;
    content.files = files;
    content.diagnostics = verdict.diagnostics;
    if (content.configuration) {
        content.pending = made->effects.pending;
        content.elsewhere = elsewhereItems(*content.configuration);
    }
    if (verdict.onDisk) {
        const auto records = "meta-state/"_L1;
        for (auto it = verdict.onDisk->lowerBound(records); it != verdict.onDisk->cend() && it.key().startsWith(records); ++it)
            content.metaFiles.append(it.key());
    }
    made->outline = outline::outlineRows(content, before ? before->outline : nullptr);
    made->preview = before ? before->preview : nullptr;
    if (verdict.emitted)
        made->preview = preview::comparison(preview::compare(verdict.emission, verdict.onDisk, verdict.unreadable), made->preview);
    return made;
}

} // namespace csis::shell
