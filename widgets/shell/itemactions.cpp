// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/shell/itemactions.h"

#include "widgets/look/icons.h"
#include "widgets/overview/rowcommands.h"

using namespace Qt::StringLiterals;

namespace csis::shell {

QList<PaletteEntry> ItemActions::operator()(const model::ItemRef &item) const
{
    if (!workspace->verdict())
        return {};
    QList<DeployedRow> rows = overview::deployedRows(workspace->overviewFacts());
    rows.removeIf([&](const DeployedRow &row) { return row.item != item; });
    QList<PaletteEntry> entries = RowCommands(workspace, rows).entries() + resources->entries(item);
    if (!workspace->configuration() || !workspace->configuration()->item(item))
        return entries;
    const auto addPanel = [&](const QString &id, const QString &text) {
        QAction *panel = workspace->action(id);
        entries.append({u"item."_s + id, text, {}, panel->icon(), [*this, item, panel] {
                            workspace->showItem(item);
                            panel->trigger();
                        }});
    };
    addPanel(u"view.item"_s, tr("Edit in the form"));
    addPanel(u"view.history"_s, tr("Show its history"));
    entries.append({u"item.references"_s, tr("Find references"), {}, look::icon(u"search"_s), [*this, item] {
                        navigator->showMentions(item);
                    }});
    return entries + items->entries(item);
}

} // namespace csis::shell
