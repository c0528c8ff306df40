// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/addusers.h"

#include "core/base/names.h"
#include "core/base/placeholders.h"
#include "core/base/remedies.h"
#include "workers/files/system.h"
#include "workers/project/keysources.h"
#include "workers/project/projectedits.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using people::RowResult;
using people::UserImport;

struct AddText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::addUsers)
};

CommandAnswer nobodyAdded(const QStringList &problems)
{
    return {1, {}, problems + QStringList{AddText::tr("Nobody was added.")}};
}

QString nameOrCount(const QStringList &names)
{
    return names.size() == 1 ? names.first() : AddText::tr("%1 users").arg(names.size());
}

// A site that is down fails many rows for one reason, which is given once.
QStringList badRowLines(const UserImport &import)
{
    QStringList lines;
    QList<QList<RowResult>> groups;
    for (const RowResult &row : import.rows) {
        if (row.status != RowResult::Status::Bad)
            continue;
        const auto same = std::ranges::find(
            groups, row.remarks, [](const QList<RowResult> &group) { return group.first().remarks; });
        (same == groups.end() ? groups.emplaceBack() : *same).append(row);
    }
    for (const QList<RowResult> &group : std::as_const(groups)) {
        lines.append(group.first().sentence());
        QStringList others;
        for (const RowResult &row : group.sliced(1))
            others.append(QString::number(row.row) +
                          (row.name.isEmpty() ? QString() : u" (%1)"_s.arg(row.name)));
        if (!others.isEmpty())
            lines.append(AddText::tr("The same applies to these rows: %1.").arg(others.join(u", "_s)));
    }
    return lines;
}

QStringList absenceLines(const UserImport &import)
{
    constexpr qsizetype mostInCommand = 10;
    const QStringList names = import.namesWith(RowResult::Status::Absent);
    if (names.isEmpty())
        return {};
    const QStringList command =
        QStringList{u"remove"_s, u"user"_s} + (names.size() > mostInCommand ? QStringList{u"NAME"_s} : names);
    QStringList lines{
        AddText::tr("These users are not on the list, and stay in the project: %1.").arg(names.join(u", "_s)),
        AddText::tr("If they have left, run `%1`.").arg(mentionCommand(command))};
    if (import.hasNamelessBadRow())
        lines.insert(1, AddText::tr("A bad row without a login name could be one of them."));
    return lines;
}

QStringList resultLines(const UserImport &import, const QString &where, const QString &group, bool isDryRun)
{
    const QStringList added = import.namesWith(RowResult::Status::New);
    const QStringList updated = import.namesWith(RowResult::Status::Updated);
    if (added.isEmpty() && updated.isEmpty())
        return {AddText::tr("There is nobody to add.")};
    QStringList lines;
    if (!updated.isEmpty())
        lines.append(
            (isDryRun ? AddText::tr("This would update %1 in %2.") : AddText::tr("Updated %1 in %2."))
                .arg(nameOrCount(updated), where));
    if (const QString who = nameOrCount(added); !added.isEmpty() && isDryRun)
        lines.append(AddText::tr("This would add %1 in %2.").arg(who, where));
    else if (!added.isEmpty())
        lines.append(group.isEmpty()
                         ? AddText::tr("Added %1 in %2.").arg(who, where)
                         : AddText::tr("Added %1 to the group %3, in %2.").arg(who, where, group));
    return lines << (isDryRun ? AddText::tr("Nothing was changed.")
                              : AddText::tr("Nothing changes on the instances until you run `%1`.")
                                    .arg(mention(Remedies::review())));
}

UserImport planImport(const LoadedTree &tree, const meta::MetaState &otherTarget,
                      people::ImportRequest request, bool skipsBadRows)
{
    people::ImportTarget target{tree.loaded(), tree.texts, tree.meta, otherTarget};
    // A list that is rejected anyway costs no requests.
    if (const UserImport unfetched = UserImport::plan(target, request);
        unfetched.problems.isEmpty() && (skipsBadRows || unfetched.count(RowResult::Status::Bad) == 0))
        fetchPublishedKeys(rules::accountsWithoutKeys(unfetched.accounts, {}),
                           QProcessEnvironment::systemEnvironment(),
                           [&](const rules::KeyAccount &account, const Result<QStringList> &keys) {
                               request.published.insert(account, keys);
                           });
    target.validate = [&tree](const QList<FileEdit> &edits) {
        config::ConfigurationPtr edited;
        return errorsCausedBy(tree, editedFiles(tree, edits), &edited)
            .transform(
                [&](const QList<Diagnostic> &errors) { return people::ImportTarget::Trial{errors, edited}; });
    };
    return UserImport::plan(target, request);
}

AddedUsers saveImport(const LoadedTree &tree, const UserImport &import, const QString &group,
                      const UsersToAdd &request)
{
    const int bad = import.count(RowResult::Status::Bad);
    const QStringList badLines = badRowLines(import);
    if (!import.problems.isEmpty())
        return {nobodyAdded(badLines + import.problems), import};
    if (bad > 0 && (!request.skipsBadRows || import.edits.isEmpty())) {
        CommandAnswer answer = nobodyAdded(badLines);
        if (!import.edits.isEmpty())
            answer.err.append(
                AddText::tr("To add the other rows now, run the command again with --skip-bad-rows."));
        return {answer, import};
    }
    const QMap<QString, QByteArray> files = editedFiles(tree, import.edits);
    if (!request.isDryRun && !files.isEmpty()) {
        if (const Result<void> saved = saveFiles(tree, files, {}); !saved)
            return {nobodyAdded({saved.error().message}), import};
    }
    CommandAnswer answer{0,
                         absenceLines(import) +
                             resultLines(import, files.keys().join(u", "_s), group, request.isDryRun),
                         {}};
    if (bad > 0) {
        answer.exit = exitRowsLeftOut;
        answer.err =
            badLines + QStringList{AddText::tr("The bad rows are left out. Correct them, and add the "
                                               "whole list again.")};
    }
    return {answer, import, true};
}

} // namespace

AddedUsers addUsers(const TreeOptions &options, const UsersToAdd &request)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return {*failed};
    const config::Configuration &project = *tree->configuration;
    if (!request.group.isEmpty() && project.isSingleFile)
        return {{2, {}, {AddText::tr("A project in one file has only one group. Remove --group.")}}};
    if (request.list.users.isEmpty() && request.list.problems().isEmpty())
        return {nobodyAdded(request.list.skipped() << AddText::tr("The list has no people.")),
                {.rows = request.list.otherRows}};
    // Both targets share the YAML, so whoever was removed from one is gone from the other too.
    const meta::Read other = readRecords(project.root, tree->configuration,
                                         tree->target == Target::Cloud ? Target::Sandbox : Target::Cloud);
    if (const auto error = std::ranges::find(other.diagnostics, Severity::Error, &Diagnostic::severity);
        tree->target == Target::Sandbox && error != other.diagnostics.end())
        return {nobodyAdded({formatDiagnostic(*error)})};
    const QString group = project.isSingleFile      ? QString()
                          : request.group.isEmpty() ? people::usualGroup(project)
                                                    : safeName(request.group);
    return saveImport(*tree, planImport(*tree, other.state, {request.list, group}, request.skipsBadRows),
                      group, request);
}

} // namespace csis::runs
