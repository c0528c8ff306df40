// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/itemcommands.h"

#include "core/aws/addresses.h"
#include "core/aws/unfinishedwork.h"
#include "core/base/remedies.h"
#include "core/base/suggest.h"
#include "core/config/itemdeletion.h"
#include "core/config/resourceedits.h"
#include "core/config/singlefileloader.h"
#include "core/lifecycle/moves.h"
#include "core/lifecycle/removals.h"
#include "core/lifecycle/renameedits.h"
#include "core/meta/resources.h"
#include "core/model/itemname.h"
#include "workers/files/system.h"
#include "workers/project/projectedits.h"
#include "workers/project/removedentries.h"
#include "workers/project/removeusers.h"
#include "workers/runs/say.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<model::ItemRef> onlyItem(const QList<model::ItemRef> &found, const QString &name)
{
    if (found.size() == 1)
        return found.first();
    return failure(u"item.name"_s, found.isEmpty() ? tr("'%1' is neither declared nor deployed.").arg(name) +
                                                         byReader(u' ' + tr("Check the name and --target."))
                                                   : model::ambiguousNameText(found));
}

bool isOrWasDeployed(const meta::MetaState &meta, const model::ItemRef &item)
{
    if (item.kind == aws::storagesKind)
        return meta.storageState.contains(item.name) || lifecycle::isRecorded(meta, item);
    return item.kind == aws::instancesKind && lifecycle::isRecorded(meta, item);
}

bool remembersName(const meta::MetaState &meta, const QString &name)
{
    if (meta.storageState.contains(name) || meta.instanceState.contains(name) ||
        meta.launchParams.contains(name) || meta.pins.instances.contains(name))
        return true;
    const meta::Resources resources(meta);
    for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
        for (const QString &current : resources.record()[kind].map() | std::views::keys) {
            const meta::ResourceRecord record = resources.find(kind, current);
            if (current == name || (record.movedFrom + record.formerNames).contains(name))
                return true;
        }
    }
    return false;
}

// Whether an instance or a storage has or had this name, in the account or in the sandbox.
bool isNameOfResource(const LoadedTree &tree, const QString &name)
{
    const config::Configuration &project = *tree.configuration;
    const auto hadName = [&](const auto &item) {
        return item.name == name || std::ranges::contains(item.movedFrom, name, [](const QString &former) {
                   return safeName(former);
               });
    };
    const Target other = tree.target == Target::Cloud ? Target::Sandbox : Target::Cloud;
    return std::ranges::any_of(project.storages, hadName) ||
           std::ranges::any_of(project.instances, hadName) ||
           std::ranges::contains(project.settings.removed, name, &model::RemovalRequest::name) ||
           hasRemovedEntry(tree, name) || remembersName(tree.meta, name) ||
           remembersName(readRecords(project.root, tree.configuration, other).state, name);
}

Result<model::ItemRef> itemToRemove(const LoadedTree &tree, const model::ItemRef &wanted)
{
    QList<model::ItemRef> found;
    for (const QString kind : {aws::storagesKind, aws::instancesKind}) {
        const model::ItemRef item{kind, wanted.name};
        if ((wanted.kind.isEmpty() || wanted.kind == kind) &&
            (tree.configuration->item(item) || lifecycle::isRecorded(tree.meta, item)))
            found.append(tree.configuration->item(item) ? tree.configuration->item(item)->ref() : item);
    }
    const model::User *user = tree.configuration->user(wanted.name);
    if (const QStringList near = didYouMean(wanted.name, tree.configuration->names(u"users"_s));
        !user && wanted.kind == "users"_L1 && !near.isEmpty())
        return failure(u"item.name"_s,
                       tr("'%1' is neither declared nor deployed").arg(wanted.name) + didYouMeanText(near));
    if (!user || !found.isEmpty() || (!wanted.kind.isEmpty() && wanted.kind != user->kind))
        return onlyItem(found, wanted.name);
    // A command that has removed a resource must not mean a person when it is repeated.
    if (wanted.kind.isEmpty() && isNameOfResource(tree, wanted.name))
        return failure(u"item.name"_s,
                       tr("An instance or a storage had the name '%1', so nothing was changed. To remove the "
                          "user, run `%2`.")
                           .arg(wanted.name, mention(Remedies::remove(u"users"_s, user->name))));
    return user->ref();
}

Result<QList<model::RemovalRequest>> requestsFor(const LoadedTree &tree, const model::ItemRef &item,
                                                 const Removal &removal)
{
    const bool isDeployed = lifecycle::isDeployed(tree.meta, item);
    QList<model::RemovalRequest> requests;
    if (!isDeployed && removal.id.isEmpty())
        return requests;
    return lifecycle::requestRemoval(*tree.configuration, tree.meta, item, removal.keep)
        .transform([&](model::RemovalRequest request) {
            if (isDeployed)
                requests.append(request);
            if (!removal.id.isEmpty() && std::exchange(request.id, removal.id) != removal.id)
                requests.append(request);
            return requests;
        });
}

// An implied home volume is removed with its instance.
Result<QList<model::RemovalRequest>> requestsWithHome(const LoadedTree &tree, const model::ItemRef &item,
                                                      const Removal &removal)
{
    const model::Storage *home = config::impliedHomeOf(*tree.configuration, item);
    return requestsFor(tree, item, removal).and_then([&](const QList<model::RemovalRequest> &own) {
        return (home ? requestsFor(tree, home->ref(), {.keep = removal.keep})
                     : QList<model::RemovalRequest>())
            .transform([&](const QList<model::RemovalRequest> &more) { return own + more; });
    });
}

// Returns the files that it has changed.
Result<QStringList> deleteEntry(const LoadedTree &tree, const model::ItemRef &item,
                                const QList<model::RemovalRequest> &requests)
{
    const config::Loaded loaded = tree.loaded();
    return config::deleteItem(
               loaded, item, [&](const QString &file) { return tree.texts.value(file); },
               config::mentionsOf(loaded, item), config::Referrers::Remove, requests)
        .transform(std::bind_front(editedFiles, std::cref(tree)))
        .and_then([&](const auto &files) {
            return saveIfValid(tree, files).transform([&] { return files.keys(); });
        });
}

// Empty if the options suit what is removed.
QString misusedOption(const Removal &removal, bool hasResources, bool hasUsers)
{
    if (hasResources && removal.isDryRun)
        return tr("Error: `remove` does not support --dry-run for a storage or an instance, so nothing was "
                  "done. Omit it to only edit the YAML, and then run `plan` to see the effect.");
    if (hasResources && removal.list)
        return tr("--from is for users. Remove storages and instances with a separate command.");
    return hasUsers && (removal.keep || !removal.id.isEmpty())
               ? tr("--keep and --id are for storages and instances. A user's files are always kept.")
               : QString();
}

CommandAnswer removeItem(const TreeOptions &options, const model::ItemRef &item, const Removal &removal)
{
    const Result<LoadedTree> tree = loadWholeProject(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    Result<QList<model::RemovalRequest>> requests = requestsWithHome(*tree, item, removal);
    if (!requests)
        return refusal(requests.error());
    const bool isDeployed = !requests->isEmpty();
    const QString undelete = mention(Remedies::undelete(item.kind, item.name));
    if (!isDeployed && !tree->configuration->item(item) &&
        meta::Resources(tree->meta).find(item.kind, item.name).retained)
        return refusal(
            tr("The %1 was kept in AWS, and is no longer managed. To delete it, first run `%2` and apply.")
                .arg(lifecycle::describeItem(item), undelete));
    if (!isDeployed && removal.keep)
        return refusalWith(
            {tr("The meta-state has no resource to keep for %1. If a colleague applied it, update "
                "the meta-state first.")
                 .arg(item.name),
             {Remedies::sync()}});
    // What is decided for the account holds for the sandbox, but not the other way round.
    if (tree->target == Target::Cloud) {
        LoadedTree sandbox = *tree;
        sandbox.meta = readRecords(options.root, tree->configuration, Target::Sandbox).state;
        *requests +=
            requestsWithHome(sandbox, item, {.keep = removal.keep}).value_or(QList<model::RemovalRequest>());
    }
    if (const Result<void> kept = keepRemovedEntry(*tree, item); !kept)
        return refusal(kept.error());
    const Result<QStringList> edited = deleteEntry(*tree, item, *requests);
    if (!edited)
        return refusal(edited.error());
    const QString done =
        tree->configuration->item(item) ? tr("Removed %1 in %2.") : tr("Recorded the request for %1 in %2.");
    CommandAnswer answer{0, {done.arg(lifecycle::describeItem(item), edited->join(u", "_s))}, {}};
    for (const model::RemovalRequest &request : *requests)
        answer.out.append(
            (request.keep ? tr("The next apply stops managing %1, which stays in AWS.")
                          : tr("The next apply deletes %1."))
                .arg(request.name == item.name ? request.id : u"%1 (%2)"_s.arg(request.id, request.name)));
    const model::Storage *ownHome = config::impliedHomeOf(*tree->configuration, item);
    const QString storage = item.kind == aws::storagesKind ? item.name : ownHome ? ownHome->name : QString();
    if (requests->isEmpty() && !aws::abandonedParts(tree->meta, storage).isEmpty())
        answer.out.append(tr("The next apply deletes what an unfinished apply created for it."));
    else if (requests->isEmpty())
        answer.out.append(tr("Meta-state has no resource for it. If another checkout applied it, run `%1`"
                             " and then this command again.")
                              .arg(mention(Remedies::sync())));
    else
        answer.out.append(tr("Until then, `%1` takes this back.").arg(undelete));
    const model::Instance *instance =
        item.kind == aws::instancesKind ? tree->configuration->instance(item.name) : nullptr;
    if (const model::Storage *home = instance ? tree->configuration->storage(instance->home) : nullptr;
        home && !config::impliedHomeOf(*tree->configuration, item) &&
        lifecycle::isDeployed(tree->meta, home->ref()))
        answer.out.append(tr("Its homes are on storage '%1', which has an entry of its own. That stays, and "
                             "is billed. To delete it too, run `%2`.")
                              .arg(home->name, mention(Remedies::remove(home->kind, home->name))));
    return answer;
}

} // namespace

CommandAnswer withItem(const TreeOptions &options, const model::ItemRef &wanted, const QStringList &kinds,
                       const std::function<CommandAnswer(const model::ItemRef &)> &command)
{
    const QString name = safeName(wanted.name);
    if (!wanted.kind.isEmpty())
        return command({wanted.kind, name});
    const Result<LoadedTree> tree = loadTree(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    QList<model::ItemRef> found;
    QStringList declared;
    for (const QString &kind : kinds) {
        if (tree->configuration->item({kind, name}) || isOrWasDeployed(tree->meta, {kind, name}))
            found.append({kind, name});
        declared += tree->configuration->names(kind);
    }
    if (const QStringList near = didYouMean(name, declared); found.isEmpty() && !near.isEmpty())
        return {2, {}, {tr("'%1' is neither declared nor deployed").arg(name) + didYouMeanText(near)}};
    const Result<model::ItemRef> item = onlyItem(found, name);
    return item ? command(*item) : CommandAnswer{2, {}, {item.error().message}};
}

CommandAnswer renameResource(const TreeOptions &options, const model::ItemRef &item, const QString &name)
{
    const Result<LoadedTree> tree = loadWholeProject(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const model::Item *declared = tree->configuration->item(item);
    if (!declared)
        return {2,
                {},
                {tr("'%1' is not declared. Declared %2: %3")
                     .arg(item.name, item.kind, tree->configuration->names(item.kind).join(u", "_s))}};
    const Result<QList<FileEdit>> edits =
        lifecycle::renameEdits(tree->loaded(), tree->texts, tree->meta, declared->ref(), name);
    if (!edits)
        return refusal(edits.error());
    const bool isUser = item.kind == "users"_L1;
    if (!isUser && safeName(name) != declared->name &&
        lifecycle::isRecorded(tree->meta, {item.kind, safeName(name)}))
        return refusal(
            tr("Meta-state still has a resource named '%1'. Apply its removal first, or choose another name.")
                .arg(name));
    const meta::Resources resources(tree->meta);
    for (const QString &other : tree->configuration->names(item.kind)) {
        if (other != declared->name && resources.find(item.kind, other).movedFrom.contains(safeName(name)))
            return refusal(tr("The rename of '%1' to '%2' is not applied yet. Apply it before you use the "
                              "name '%1' again.")
                               .arg(name, other));
    }

    const QMap<QString, QByteArray> edited = editedFiles(*tree, *edits);
    if (const Result<void> saved = saveIfValid(*tree, edited); !saved)
        return refusal(tr("Cannot rename '%1': %2").arg(declared->name, saved.error().message));
    return {0,
            {(isUser ? tr("Renamed '%1' to '%2' in %3. The account keeps its uid and its files.")
                     : tr("Renamed '%1' to '%2' in %3. The next apply keeps the resource."))
                 .arg(declared->name, name, edited.keys().join(u", "_s))},
            {}};
}

CommandAnswer removeResources(const TreeOptions &options, const Removal &removal)
{
    const Result<LoadedTree> tree = loadWholeProject(options, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    // A mistyped name removes nothing.
    QList<model::ItemRef> items;
    QStringList users;
    for (const auto &[kind, name] : removal.items) {
        const Result<model::ItemRef> item = itemToRemove(*tree, {kind, safeName(name)});
        if (!item)
            return {2, {}, {item.error().message}};
        if (item->kind == "users"_L1)
            users.append(item->name);
        else if (!items.contains(*item))
            items.append(*item);
    }
    users.removeDuplicates();
    const bool hasUsers = !users.isEmpty() || removal.list;
    if (const QString misuse = misusedOption(removal, !items.isEmpty(), hasUsers); !misuse.isEmpty())
        return {2, {}, {misuse}};
    const std::expected<Leavers, CommandAnswer> leavers =
        removal.list ? leaversOf(*tree, users, *removal.list) : Leavers{users};
    if (!leavers)
        return leavers.error();
    QStringList lines;
    for (const model::ItemRef &item : items) {
        const CommandAnswer answer = removeItem(options, item, removal);
        lines += answer.out;
        if (answer.exit != 0)
            return {answer.exit, lines, answer.err};
    }
    if (!hasUsers)
        return {0, lines, {}};
    // Where their files stay depends on what has just been removed.
    const Result<LoadedTree> rest =
        items.isEmpty() ? tree : loadWholeProject(options, files::SystemClock().now());
    const std::optional<CommandAnswer> failed = loadFailure(rest);
    CommandAnswer answer = failed ? *failed : removeUsers(*rest, *leavers, removal.isDryRun);
    answer.out = lines + answer.out;
    return answer;
}

} // namespace csis::runs
