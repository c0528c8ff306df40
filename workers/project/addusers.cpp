// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/addusers.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/itemedits.h"
#include "core/people/useraddition.h"
#include "workers/files/system.h"
#include "workers/project/keysources.h"
#include "workers/project/projectedits.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using people::UserAddition;

struct AddText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::addUsers)
};

CommandAnswer nobodyAdded(const QStringList &problems)
{
    return {1, {}, problems + QStringList{AddText::tr("Nobody was added.")}};
}

QString nameOrCount(const QList<people::NewUser> &users)
{
    return users.size() == 1 ? users.first().name : AddText::tr("%1 users").arg(users.size());
}

CommandAnswer saveAddition(const LoadedTree &tree, const UserAddition &addition, const UsersToAdd &request)
{
    const config::Configuration &project = *tree.configuration;
    const QString group = project.isSingleFile      ? QString()
                          : request.group.isEmpty() ? people::usualGroup(project)
                                                    : safeName(request.group);
    config::ProjectEdit edit(tree.loaded(), tree.texts);
    addition.addTo(edit, config::filesFor(tree.loaded(), tree.texts.keys(), u"users"_s).value(0), group);
    const Result<QMap<QString, QByteArray>> files = edit.files();
    config::ConfigurationPtr edited;
    const Result<QList<Diagnostic>> errors =
        files.and_then([&](const auto &all) { return errorsCausedBy(tree, all, &edited); });
    if (!errors)
        return nobodyAdded({errors.error().message});
    if (!errors->isEmpty())
        return nobodyAdded(addition.explain(*errors, edited ? *edited : project));

    QStringList lines = addition.fingerprints() + addition.notes() + addition.warnings();
    const QString who = nameOrCount(addition.users());
    const QString gainers = nameOrCount(addition.gainers());
    const QString where = files->keys().join(u", "_s);
    if (request.isDryRun) {
        if (!addition.gainers().isEmpty())
            lines.append(AddText::tr("This would give keys to %1 in %2.").arg(gainers, where));
        return {0,
                lines << (addition.users().isEmpty()
                              ? AddText::tr("Nothing was changed.")
                              : AddText::tr("This would add %1 in %2. Nothing was changed.").arg(who, where)),
                {}};
    }
    if (const Result<void> saved = saveFiles(tree, *files, {}); !saved)
        return nobodyAdded({saved.error().message});
    if (!addition.gainers().isEmpty())
        lines.append(AddText::tr("Gave keys to %1 in %2.").arg(gainers, where));
    if (!addition.users().isEmpty())
        lines.append(group.isEmpty()
                         ? AddText::tr("Added %1 in %2.").arg(who, where)
                         : AddText::tr("Added %1 to the group %3, in %2.").arg(who, where, group));
    return {0,
            lines << AddText::tr("Nothing changes on the instances until you run `%1`.")
                         .arg(mention(Remedies::review())),
            {}};
}

CommandAnswer checkAndAdd(const TreeOptions &options, const UsersToAdd &request)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const config::Configuration &project = *tree->configuration;
    if (!request.group.isEmpty() && project.isSingleFile)
        return {2, {}, {AddText::tr("A project in one file has only one group. Remove --group.")}};
    if (request.list.users.isEmpty() && request.list.problems.isEmpty())
        return nobodyAdded({AddText::tr("The list has no people.")});
    // Both targets share the YAML, so whoever was removed from one is gone from the other too.
    const meta::Read other = readRecords(project.root, tree->configuration,
                                         tree->target == Target::Cloud ? Target::Sandbox : Target::Cloud);
    if (const auto error = std::ranges::find(other.diagnostics, Severity::Error, &Diagnostic::severity);
        tree->target == Target::Sandbox && error != other.diagnostics.end())
        return nobodyAdded({formatDiagnostic(*error)});
    // A bad row costs no requests.
    const UserAddition unfetched(project, tree->meta, request.list, {}, other.state);
    if (!unfetched.problems().isEmpty())
        return nobodyAdded(unfetched.problems());

    rules::PublishedKeys published;
    fetchPublishedKeys(rules::accountsWithoutKeys(unfetched.accounts(), {}),
                       QProcessEnvironment::systemEnvironment(),
                       [&](const rules::KeyAccount &account, const Result<QStringList> &keys) {
                           published.insert(account, keys);
                       });
    const UserAddition addition(project, tree->meta, request.list, published, other.state);
    if (const QStringList problems = addition.problems() + addition.fetchProblems(); !problems.isEmpty())
        return nobodyAdded(problems);
    if (addition.isEmpty())
        return {0, addition.notes() + addition.warnings() << AddText::tr("There is nobody to add."), {}};
    return saveAddition(*tree, addition, request);
}

} // namespace

CommandAnswer addUsers(const TreeOptions &options, const UsersToAdd &request)
{
    CommandAnswer answer = checkAndAdd(options, request);
    answer.out = request.list.notes + answer.out;
    return answer;
}

} // namespace csis::runs
