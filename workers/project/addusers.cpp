// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/addusers.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/itemedits.h"
#include "core/operations/useraddition.h"
#include "workers/files/system.h"
#include "workers/project/keysources.h"
#include "workers/project/projectedits.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using operations::UserAddition;

struct AddText
{
    Q_DECLARE_TR_FUNCTIONS(csis::runs::addUsers)
};

CommandAnswer nobodyAdded(const QStringList &problems)
{
    return {1, {}, problems + QStringList{AddText::tr("Nobody was added.")}};
}

CommandAnswer saveAddition(const LoadedTree &tree, const UserAddition &addition, const UsersToAdd &request)
{
    const config::Configuration &project = *tree.configuration;
    const QString group = project.defaultsVersion > 0 ? QString()
                          : request.group.isEmpty()   ? operations::usualGroup(project)
                                                      : safeName(request.group);
    config::ProjectEdit edit(tree.loaded(), tree.texts);
    addition.addTo(edit, config::filesFor(tree.loaded(), tree.texts.keys(), u"users"_s).value(0), group);
    const Result<QMap<QString, QByteArray>> files = edit.files();
    config::ConfigurationPtr edited;
    const Result<QList<Diagnostic>> errors =
        files.and_then([&](const auto &all) { return errorsCausedBy(tree, all, &edited); });
    if (!errors)
        return nobodyAdded({errors.error().message});
    QStringList problems;
    for (const Diagnostic &error : *errors)
        problems.append(addition.explain(error, edited ? *edited : project));
    if (!problems.isEmpty())
        return nobodyAdded(problems);

    QStringList lines = addition.fingerprints() + addition.notes();
    const qsizetype count = addition.users().size();
    const QString who = count == 1 ? addition.users().first().name : AddText::tr("%1 users").arg(count);
    const QString where = files->keys().join(u", "_s);
    if (request.isDryRun)
        return {0, lines << AddText::tr("This would add %1 in %2. Nothing was changed.").arg(who, where), {}};
    if (const Result<void> saved = saveFiles(tree, *files, {}); !saved)
        return nobodyAdded({saved.error().message});
    lines.append(group.isEmpty() ? AddText::tr("Added %1 in %2.").arg(who, where)
                                 : AddText::tr("Added %1 to the group %3, in %2.").arg(who, where, group));
    return {0,
            lines << AddText::tr("Nothing changes on the instances until you run `%1`.")
                         .arg(mention(Remedies::review())),
            {}};
}

} // namespace

CommandAnswer addUsers(const TreeOptions &options, const UsersToAdd &request)
{
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const config::Configuration &project = *tree->configuration;
    if (!request.group.isEmpty() && project.defaultsVersion > 0)
        return {2, {}, {AddText::tr("A project in one file has only one group. Remove --group.")}};
    if (request.list.users.isEmpty() && request.list.problems.isEmpty())
        return nobodyAdded({AddText::tr("The list has no people.")});
    // A bad row costs no requests.
    if (const QStringList problems = UserAddition(project, tree->meta, request.list, {}).problems();
        !problems.isEmpty())
        return nobodyAdded(problems);

    rules::PublishedKeys published;
    fetchPublishedKeys(rules::accountsWithoutKeys(request.list.accounts(), {}),
                       QProcessEnvironment::systemEnvironment(),
                       [&](const rules::KeyAccount &account, const Result<QStringList> &keys) {
                           published.insert(account, keys);
                       });
    const UserAddition addition(project, tree->meta, request.list, published);
    if (const QStringList problems = addition.problems() + addition.fetchProblems(); !problems.isEmpty())
        return nobodyAdded(problems);
    if (addition.users().isEmpty())
        return {0, addition.notes() + QStringList{AddText::tr("There is nobody to add.")}, {}};
    return saveAddition(*tree, addition, request);
}

} // namespace csis::runs
