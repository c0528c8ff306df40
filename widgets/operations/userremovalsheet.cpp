// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "widgets/operations/userremovalsheet.h"

#include "core/base/placeholders.h"
#include "core/lifecycle/moves.h"
#include "core/pending/changetext.h"
#include "core/people/userremoval.h"
#include "core/rules/trialedit.h"
#include "widgets/operations/itemoperations.h"

#include <QCheckBox>

using namespace Qt::StringLiterals;

namespace csis::shell {
namespace {

using people::UserRemoval;

QStringList declaredUsersAmong(const config::Configuration &project, const QList<model::ItemRef> &items)
{
    QStringList names;
    for (const model::User &user : project.users) {
        if (items.contains(user.ref()))
            names.append(user.name);
    }
    return names;
}

QString removalTitle(qsizetype count)
{
    return count == 1 ? UserRemovalSheet::tr("Remove 1 user")
                      : UserRemovalSheet::tr("Remove %1 users").arg(count);
}

EditSheet::Outcome removalOf(const rules::VerdictPtr &verdict, const QStringList &names)
{
    EditSheet::Outcome made;
    made.text = [verdict](const QString &file) { return verdict->tree.files.value(file); };
    made.apply = removalTitle(names.size());
    made.undoText = UserRemovalSheet::tr("remove %1").arg(pending::ChangeText::list(names));
    if (names.isEmpty()) {
        made.explanation = UserRemovalSheet::tr("There is nobody to remove.");
        return made;
    }
    constexpr qsizetype mostNamed = 60; // more would push the preview out of the sheet
    made.explanation =
        UserRemovalSheet::tr("Removes these users and every mention of them: %1.")
            .arg(names.size() > mostNamed ? pending::ChangeText::list(names) : names.join(u", "_s));
    const UserRemoval removal(
        verdict->loaded, lifecycle::withDeclaredMoves(*verdict->loaded.configuration, verdict->meta), names);
    made.edits = removal.edits(made.text);
    if (!made.edits)
        return made;
    for (const QString &line : removal.consequences())
        made.notes.append(forStudio(line));
    for (const Diagnostic &error :
         config::newErrors(rules::validateEdited(verdict->tree).diagnostics,
                           rules::validateEdited(verdict->tree, *made.edits).diagnostics))
        made.problems.insert({}, error);
    return made;
}

} // namespace

QList<PaletteEntry> UserRemovalSheet::entries(Workspace *workspace, const QList<model::ItemRef> &selected)
{
    const auto project = workspace->configuration();
    const qsizetype count = project ? declaredUsersAmong(*project, selected).size() : 0;
    if (count == 0)
        return {};
    return {{u"users.remove"_s, removalTitle(count) + u'…', {}, {}, [workspace, selected] {
                 open(workspace, selected);
             }}};
}

void UserRemovalSheet::open(Workspace *workspace, const QList<model::ItemRef> &selected)
{
    if (!workspace->requireValidated([=] { open(workspace, selected); }))
        return;
    const config::Configuration &project = *workspace->verdict()->loaded.configuration;
    const QStringList administrators =
        UserRemoval::administratorsAmong(project, declaredUsersAmong(project, selected));
    EditSheet *sheet = makeEditSheet(workspace, tr("Remove users"), {});
    const QCheckBox *withAdministrators = sheet->addTick(tr("Also remove the administrators: %1")
                                                             .arg(pending::ChangeText::list(administrators))
                                                             .replace(u'&', u"&&"_s),
                                                         false);
    sheet->setMake([=]() -> EditSheet::Job {
        const rules::VerdictPtr verdict = workspace->validated();
        if (!verdict)
            return {};
        return [=, spared = withAdministrators->isChecked() ? QStringList() : administrators] {
            QStringList names = declaredUsersAmong(*verdict->loaded.configuration, selected);
            names.removeIf([&](const QString &name) { return spared.contains(name); });
            EditSheet::Outcome made = removalOf(verdict, names);
            made.ticks = administrators.isEmpty() ? 0 : 1;
            if (std::ranges::any_of(selected, [](const auto &item) { return item.kind != "users"_L1; }))
                made.notes.append(tr("The selected items that are not users stay."));
            return made;
        };
    });
    sheet->open();
}

} // namespace csis::shell
