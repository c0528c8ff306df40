// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/people/userimport.h"

#include "core/config/itemedits.h"
#include "core/lifecycle/moves.h"
#include "core/pending/changetext.h"
#include "core/people/userremoval.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::people {

UserImport UserImport::plan(const ImportTarget &target, const ImportRequest &request)
{
    const config::Configuration &project = *target.loaded.configuration;
    UserAddition addition(project, target.meta, request.list, request.published, target.otherTarget);
    UserImport made{.problems = addition.listProblems(), .accounts = addition.accounts()};
    if (std::ranges::any_of(request.list.users, &NewUser::row))
        made.findAbsent(project, request, addition.listedUsers());
    if (made.problems.isEmpty() && target.validate) {
        if (const Result<void> edited = made.makeEdits(target, request.group, addition); !edited)
            made.problems.append(edited.error().message);
    }
    made.rows = addition.rows();
    made.notes = addition.notes();
    if (made.hasNamelessBadRow()) {
        for (RowResult &user : made.absent)
            user.remarks.append(tr("A bad row without a login name could be theirs."));
    }
    return made;
}

void UserImport::findAbsent(const config::Configuration &project, const ImportRequest &request,
                            const QSet<QString> &listed)
{
    const QStringList administrators = UserRemoval::administratorsAmong(project, project.names(u"users"_s));
    const model::Group *group = project.isSingleFile ? nullptr : project.group(request.group);
    for (const model::User &user : project.users) {
        if (listed.contains(user.name) || administrators.contains(user.name) || user.isServiceAccount ||
            (group && !group->members.contains(user.name)))
            continue;
        const bool isRemoved = request.removed.contains(user.name);
        absent.append(
            {.name = user.name,
             .status = isRemoved ? RowResult::Status::Removed : RowResult::Status::Absent,
             .remarks = {isRemoved ? tr("This user is not on the list, and is removed from the project.")
                                   : tr("This user stays, unless you tick the row for removal.")},
             .id = user.name,
             .isOptional = true});
    }
}

// Only the validator knows some reasons against a row, such as the name of a system account.
Result<void> UserImport::makeEdits(const ImportTarget &target, const QString &group, UserAddition &addition)
{
    config::ProjectEdit withoutLeavers(target.loaded, target.files);
    if (const QStringList leavers = namesWith(RowResult::Status::Removed); !leavers.isEmpty()) {
        const UserRemoval removal(
            target.loaded, lifecycle::withDeclaredMoves(*target.loaded.configuration, target.meta), leavers);
        withoutLeavers.take(removal.edits([&](const QString &file) { return target.files.value(file); }));
        consequences = removal.consequences();
        consequences.first().prepend(tr("This removes %1.").arg(pending::ChangeText::list(leavers)) + u' ');
    }
    const QString file = config::filesFor(target.loaded, target.files.keys(), u"users"_s).value(0);
    for (;;) {
        config::ProjectEdit edit = withoutLeavers;
        addition.addTo(edit, file, group);
        const Result<QList<FileEdit>> made = edit.edits();
        if (!made || made->isEmpty())
            return made.transform([](const auto &) {});
        const Result<ImportTarget::Trial> trial = target.validate(*made);
        if (!trial)
            return std::unexpected(trial.error());
        const config::Configuration &edited = trial->project ? *trial->project : *target.loaded.configuration;
        if (trial->project && addition.rejectCauses(trial->newErrors, edited))
            continue;
        if (std::ranges::contains(trial->newErrors, "limits.member-tags"_L1, &Diagnostic::id))
            return failure(
                u"users.row"_s,
                tr("The project would have %1 users, which is more than the tags of an instance can "
                   "list. They hold about 260. Give each instance its own `users`, or add fewer "
                   "people.")
                    .arg(edited.users.size()));
        for (const Diagnostic &error : trial->newErrors)
            problems.append(error.message);
        if (problems.isEmpty())
            edits = *made;
        return {};
    }
}

QStringList UserImport::namesWith(RowResult::Status status) const
{
    QStringList names;
    for (const RowResult &row : rows + absent) {
        if (row.status == status)
            names.append(row.name);
    }
    return names;
}

QString UserImport::summary() const
{
    using enum RowResult::Status;
    QStringList parts;
    for (const RowResult::Status status : {New, Updated, Existing, Duplicate, Skipped, Bad}) {
        if (const int number = count(status); number > 0)
            parts.append(u"%1 %2"_s.arg(QString::number(number), RowResult::label(status)));
    }
    return rows.size() == 1 ? tr("1 row: %1.").arg(parts.join(u", "_s))
                            : tr("%1 rows: %2.").arg(QString::number(rows.size()), parts.join(u", "_s));
}

} // namespace csis::people
