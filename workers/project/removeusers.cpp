// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/removeusers.h"

#include "core/aws/usagehistory.h"
#include "core/base/names.h"
#include "core/base/placeholders.h"
#include "core/base/suggest.h"
#include "core/lifecycle/revocations.h"
#include "core/people/userremoval.h"
#include "workers/project/projectedits.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using people::UserRemoval;

struct RemoveText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::removeUsers)
};

/// What meta-state knows about a name that no user has now.
class FormerNames
{
public:
    FormerNames(const config::Configuration &project, const meta::MetaState &meta)
        : m_project(project), m_history(meta), m_revocations(lifecycle::recordedRevocations(meta))
    {
    }

    bool wasApplied(const QString &name) const
    {
        return !m_history.uidsOf(name).isEmpty() ||
               std::ranges::contains(m_revocations, name, &meta::Revocation::user);
    }

    /// Empty unless the user was renamed.
    QString currentName(const QString &name) const
    {
        for (const model::User &user : m_project.users) {
            if (std::ranges::contains(user.movedFrom, name,
                                      [](const QString &one) { return safeName(one); }) ||
                (user.uid && m_history.namesOf(QString::number(*user.uid)).contains(name)))
                return user.name;
        }
        return {};
    }

private:
    const config::Configuration &m_project;
    aws::UsageHistory m_history;
    QList<meta::Revocation> m_revocations;
};

CommandAnswer nobodyRemoved(int exit, const QStringList &problems)
{
    return {exit, {}, problems + QStringList{RemoveText::tr("Nobody was removed.")}};
}

QString whyUnknown(const config::Configuration &project, const QString &name, const QString &currentName)
{
    if (!currentName.isEmpty())
        return RemoveText::tr("This user is now called %1. Correct the row.").arg(currentName);
    const QStringList near = didYouMean(name, project.names(u"users"_s));
    return near.isEmpty() ? RemoveText::tr("The project has no such user. Correct or delete the row.")
                          : RemoveText::tr("The project has no such user") + didYouMeanText(near);
}

} // namespace

std::expected<Leavers, CommandAnswer> leaversOf(const LoadedTree &tree, const QStringList &named,
                                                const people::UserList &list)
{
    const config::Configuration &project = *tree.configuration;
    if (!list.problems().isEmpty())
        return std::unexpected(nobodyRemoved(1, list.problems()));
    if (list.users.isEmpty())
        return std::unexpected(nobodyRemoved(1, {RemoveText::tr("The list has no people.")}));
    const Target other = tree.target == Target::Cloud ? Target::Sandbox : Target::Cloud;
    const FormerNames here(project, tree.meta);
    const FormerNames elsewhere(project, readRecords(project.root, tree.configuration, other).state);
    QStringList listed;
    QStringList gone;
    QStringList problems;
    for (const people::NewUser &row : list.users) {
        const QString name = safeName(row.name);
        if (project.user(name))
            listed.append(name);
        else if (const QString current = here.currentName(name);
                 current.isEmpty() && (here.wasApplied(name) || elsewhere.wasApplied(name)))
            gone.append(name);
        else
            problems.append(row.about(whyUnknown(project, name, current)));
    }
    if (problems.size() > 1 && problems.size() == list.users.size())
        problems = {RemoveText::tr("Nobody on the list is a user of this project. Either they are removed "
                                   "already, or this is another list.")};
    if (!problems.isEmpty())
        return std::unexpected(nobodyRemoved(2, problems));

    listed.removeIf([&](const QString &name) { return named.contains(name); });
    listed.removeDuplicates();
    gone.removeDuplicates();
    const QStringList spared = UserRemoval::administratorsAmong(project, listed);
    listed.removeIf([&](const QString &name) { return spared.contains(name); });
    Leavers leavers{named + listed, list.skipped()};
    if (!gone.isEmpty())
        leavers.notes.append(RemoveText::tr("These people were removed earlier, and are skipped: %1.")
                                 .arg(gone.join(u", "_s)));
    if (!spared.isEmpty())
        leavers.notes.append(
            RemoveText::tr(
                "These administrators stay, although they are on the list: %1. To remove one, name "
                "them, as in `%2`.")
                .arg(spared.join(u", "_s), mentionCommand({u"remove"_s, u"user"_s, spared.last()})));
    return leavers;
}

CommandAnswer removeUsers(const LoadedTree &tree, const Leavers &leavers, bool isDryRun)
{
    const QStringList &names = leavers.names;
    if (names.isEmpty())
        return {0, leavers.notes + QStringList{RemoveText::tr("There is nobody to remove.")}, {}};
    const UserRemoval removal(tree.loaded(), tree.meta, names);
    const Result<QList<FileEdit>> edits =
        removal.edits([&](const QString &file) { return tree.texts.value(file); });
    if (!edits)
        return refusal(edits.error());
    const QMap<QString, QByteArray> files = editedFiles(tree, *edits);
    if (const Result<void> done = isDryRun ? requireValid(tree, files) : saveIfValid(tree, files); !done)
        return refusal(done.error());
    const QString where = files.keys().join(u", "_s);
    const QString summary = names.size() == 1
                                ? (isDryRun ? RemoveText::tr("This would remove user '%1' in %2.")
                                            : RemoveText::tr("Removed user '%1' in %2."))
                                      .arg(names.first(), where)
                                : (isDryRun ? RemoveText::tr("This would remove %1 users in %2: %3.")
                                            : RemoveText::tr("Removed %1 users in %2: %3."))
                                      .arg(QString::number(names.size()), where, names.join(u", "_s));
    QStringList lines = QStringList{summary} + leavers.notes + removal.consequences();
    if (isDryRun)
        lines.append(RemoveText::tr("Nothing was changed."));
    return {0, lines, {}};
}

} // namespace csis::runs
