// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/workspace/revertsetting.h"

#include "core/rules/trialedit.h"
#include "widgets/workspace/elsewhere.h"
#include "widgets/workspace/workspace.h"

namespace csis::shell {

void revertSetting(Workspace *workspace, const model::ItemRef &item, const SettingChange &change)
{
    using enum look::MessageBar::Kind;
    const rules::VerdictPtr verdict = workspace->validated();
    if (!verdict || !workspace->shown().loads) {
        workspace->showMessage(Info, Workspace::tr("Fix the errors in the project first."));
        return;
    }
    // A run's events have no locations, and the text may have been edited since.
    const pending::Pending *pending = verdict->pending.find(item);
    const QList<SettingChange> settings = pending ? pending->settings : QList<SettingChange>();
    const auto current = std::ranges::find_if(settings, [&change](const SettingChange &one) {
        return one.key == change.key && one.owner == change.owner;
    });
    if (current == settings.end()) {
        workspace->showMessage(Info, Workspace::tr("%1 already has its applied value.").arg(change.key));
        return;
    }
    workElsewhere(
        workspace->project(),
        [verdict, item, setting = *current] { return rules::revertEdits(verdict->tree, item, setting); },
        [workspace, verdict, key = change.key](const auto &edits) {
            const auto madeFor = [&](const QString &file) { return verdict->tree.files.value(file); };
            if (!*edits)
                workspace->showMessage(Info, edits->error().message);
            else if (!workspace->applyEdits(**edits, Workspace::tr("revert %1").arg(key), madeFor))
                workspace->showMessage(
                    Warning, Workspace::tr("Nothing was edited: the file has changed or is read-only."));
        });
}

} // namespace csis::shell
