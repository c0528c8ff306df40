// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/lifecycle/intent.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceroot.h"
#include "core/aws/removalrecords.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/lifecycle/projectchanges.h"
#include "core/lifecycle/recording.h"
#include "core/lifecycle/revocations.h"
#include "core/lifecycle/sandboxed.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/lifecycle/unseen.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::lifecycle {
namespace {

QString describeItems(const QList<model::ItemRef> &items)
{
    constexpr qsizetype shown = 20;
    QStringList names;
    for (const model::ItemRef &item : items.mid(0, shown))
        names.append(describeItem(item));
    return names.join(u", "_s) + (items.size() > shown ? u", …"_s : QString());
}

class IntentReviewer
{
    Q_DECLARE_TR_FUNCTIONS(csis::lifecycle::IntentReviewer)

public:
    IntentReviewer(const config::Configuration &configuration, const meta::MetaState &meta,
                   const RunOptions &options)
        : m_configuration(configuration), m_meta(meta), m_options(options), m_resources(meta),
          m_scope{.configuration = configuration, .meta = meta}
    {
    }

    IntentReview review()
    {
        readClaims(m_configuration.storages);
        readClaims(m_configuration.instances);
        checkSwaps();
        for (const auto &[name, record] : m_meta.storageState.asKeyValueRange())
            checkStorage(name, record);
        for (const auto &[name, launch] : m_meta.launchParams.asKeyValueRange()) {
            if (const model::Instance *instance = launch.launched ? m_configuration.instance(name) : nullptr)
                checkInstance(*instance);
        }
        for (const model::ItemRef &item : pendingRemovals(m_configuration, m_meta))
            checkRemoval(item);
        checkEarlierNames(m_configuration.storages);
        checkEarlierNames(m_configuration.instances);
        if (!m_options.noMove)
            checkRenames();
        checkRemovalCount();
        checkMovedVolumes();
        m_review.blocks += restorationBlocks(m_configuration, m_meta, m_options);
        return m_review;
    }

private:
    struct Removal
    {
        model::ItemRef item;
        meta::ResourceRecord record;
        bool isUndecided = false;
    };

    void block(const QString &reason, const model::ItemRef &item, const QString &message)
    {
        m_review.blocks.append({reason, message, {}, {item}});
    }

    QString plain(const QString &text) const
    {
        return m_configuration.opened ? m_configuration.opened->clear(text) : text;
    }

    void checkStorage(const QString &name, const meta::StorageRecord &state)
    {
        const model::ItemRef item{aws::storagesKind, name};
        if (state.state == "destroyed"_L1) {
            offerSnapshot(item, state);
            return;
        }
        meta::ResourceRecord record = m_resources.find(item.kind, name);
        record.root = state.facts.value(u"builder"_s);
        const model::Storage *storage = m_configuration.storage(name);
        if (storage) {
            checkDeclared(item, storage->type, record);
            // A request that names the deleted volume means nothing to the one that its snapshot becomes.
            const bool isComingBack =
                !state.history.isEmpty() && state.history.last().action == "undelete"_L1;
            if (storage->state != "destroyed"_L1 && !isComingBack)
                checkWithdrawn(item);
            if (storage->state != "active"_L1 && storage->state != state.state &&
                (storage->protect || record.protect))
                blockProtected(item);
            if (record.retained)
                checkRetained(*storage, state);
            if (aws::isRestoredInPlace(*storage, m_meta))
                checkRestore(*storage);
        }
        const QString bucket = state.facts.value(u"bucket_name"_s);
        if (bucket.isEmpty() || (storage ? storage->state != "destroyed"_L1
                                         : aws::recordAtRemoval(m_configuration, m_meta, item).retain))
            return;
        if (const model::Storage *user = storageUsingBucket(m_configuration, plain(bucket))) {
            block(u"bucket"_s, item,
                  tr("Removing storage '%1' would delete the bucket that storage '%2' declares. If this is a "
                     "rename, add `moved_from: [%1]` to '%2'. Otherwise give '%2' another bucket_name.")
                      .arg(name, user->name));
        }
    }

    void checkRestore(const model::Storage &storage)
    {
        const Result<void> possible = canRestore(m_configuration, m_meta, storage);
        if (possible)
            return;
        const Error &obstacle = possible.error();
        const QString cancel = u' ' + tr("To cancel the restore, remove `replaces_volume`.");
        m_review.blocks.append(
            {obstacle.id,
             obstacle.message + cancel,
             {obstacle.advice.sentenceOr(obstacle.message) + cancel, obstacle.advice.remedies},
             {storage.ref()}});
    }

    // A `snapshot_id` that the deleted volume was created from is a leftover, not a choice.
    void offerSnapshot(const model::ItemRef &item, const meta::StorageRecord &state)
    {
        const model::Storage *storage = m_configuration.storage(item.name);
        if (!storage || storage->state != "active"_L1)
            return;
        const meta::ResourceRecord record = m_resources.find(item.kind, item.name);
        const QString module = aws::moduleAddress(item);
        const bool isChosen =
            !storage->snapshotId.isEmpty() && storage->snapshotId != state.facts.value(u"snapshot_id"_s);
        const bool isAllowed =
            std::ranges::any_of(m_options.allowedChanges, [&](const gate::GuardSanction &allowed) {
                return allowed.rule == "recreate"_L1 && gate::sanctions(module, allowed.address);
            });
        if (!record.snapshot.complete || record.snapshot.volume != record.id || record.retained || isChosen ||
            isAllowed)
            return;
        m_review.blocks.append(gate::advisedBlock(
            u"snapshot"_s,
            {tr("Storage %1 was deleted, and its data is in snapshot %2.").arg(item.name, record.snapshot.id),
             {gate::Remedy::runAgain(tr("Create it without the data"),
                                     {u"--allow-change"_s, module + u"=recreate"_s}),
              command(tr("Restore it from the snapshot"), u"undelete"_s, item),
              gate::Remedy::runAgain(tr("Get all volumes back"), {u"--restore-volumes"_s})}},
            {item}));
    }

    void checkRetained(const model::Storage &storage, const meta::StorageRecord &state)
    {
        const QMap<QString, QString> facts = storageFacts(m_configuration, storage);
        if (facts.value(u"type"_s) == state.facts.value(u"type"_s) &&
            facts.value(u"bucket_name"_s) == plain(state.facts.value(u"bucket_name"_s)))
            return;
        block(u"builder"_s, storage.ref(),
              tr("Storage '%1' was retained with another type or bucket. Declare it as it was to import it, "
                 "or give the new storage another name.")
                  .arg(storage.name));
    }

    void checkInstance(const model::Instance &instance)
    {
        const meta::ResourceRecord record = m_resources.find(instance.kind, instance.name);
        checkDeclared(instance.ref(), instance.type, record);
        checkWithdrawn(instance.ref());
        if (!instance.protect)
            return;
        const model::Builder *builder =
            m_configuration.builder(config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        // Only the entry counts here: a pending replacement would block the very apply that lifts a recorded
        // protection.
        if (runtime && aws::viewOf(m_scope, instance, *runtime).replaced)
            blockProtected(instance.ref());
    }

    void checkDeclared(const model::ItemRef &item, const QString &builder, const meta::ResourceRecord &record)
    {
        if (!record.root.isEmpty() && record.root != builder && !record.retained) {
            block(u"builder"_s, item,
                  tr("The %1 was applied by builder '%2' and now names builder '%3', which would create an "
                     "empty copy. Change it back. To move it, apply it with `on_remove: retain`, remove the "
                     "entry and apply, then declare it under '%3'.")
                      .arg(describeItems({item}), record.root, builder));
            if (m_configuration.isSingleFile)
                m_review.blocks.last().message =
                    tr("%1 cannot change its `type`, because it would be created again empty. Undo the edit, "
                       "or declare a new storage and copy the data.")
                        .arg(item.name);
        }
        checkNameReuse(item, record);
    }

    void checkNameReuse(const model::ItemRef &item, const meta::ResourceRecord &record)
    {
        for (const QString &earlier : record.movedFrom) {
            if (isDeclared(m_configuration, {item.kind, earlier}))
                block(u"name-reused"_s, item,
                      tr("The rename of '%1' to '%2' is not applied yet. Apply it before you use the name "
                         "'%1' again.")
                          .arg(earlier, item.name));
        }
    }

    // The resource is still recorded under its earlier name, and another entry would take it over.
    template<typename T> void checkEarlierNames(const QList<T> &items)
    {
        for (const T &item : items) {
            for (const QString &name : item.movedFrom) {
                const model::ItemRef earlier{item.kind, safeName(name)};
                if (isRecorded(m_meta, earlier) && !isRecorded(m_meta, item.ref()) &&
                    !m_meta.storageState.contains(item.name)) {
                    checkNameReuse(item.ref(), {.movedFrom = {earlier.name}});
                    if (isDeclared(m_configuration, earlier))
                        m_pendingRenames.insert(item.ref());
                }
            }
        }
    }

    // The entries that list this name in `moved_from`, unless their resource is known to have had it.
    QStringList claimantsOf(const model::ItemRef &item) const
    {
        QStringList names = m_claims.value(item);
        names.removeIf([&](const QString &name) {
            const meta::ResourceRecord record = m_resources.find(item.kind, name);
            return name == item.name || record.createdAs == item.name ||
                   record.formerNames.contains(item.name);
        });
        return names;
    }

    template<typename T> void readClaims(const QList<T> &items)
    {
        for (const T &item : items) {
            for (const QString &name : item.movedFrom)
                m_claims[{item.kind, safeName(name)}].append(item.name);
        }
    }

    // Each name has a resource, so no rename is recorded and the two entries would trade their data.
    void checkSwaps()
    {
        for (const model::ItemRef &item : m_claims.keys()) {
            for (const QString &name : claimantsOf(item)) {
                const model::ItemRef other{item.kind, name};
                if (item.name < name && claimantsOf(other).contains(item.name) && isRecorded(m_meta, item) &&
                    isRecorded(m_meta, other))
                    block(u"name-reused"_s, item,
                          tr("'%1' and '%2' list each other in `moved_from`, but names cannot be swapped in "
                             "one "
                             "apply. Go through a third name and apply after each rename. If the swap is "
                             "already applied, remove both names from `moved_from`.")
                              .arg(item.name, name));
            }
        }
    }

    // `moved_from` says that the user wants to keep this resource under a name that another one still has.
    bool blockClaimed(const model::ItemRef &item)
    {
        QStringList names = claimantsOf(item);
        names.removeIf([&](const QString &name) { return !isRecorded(m_meta, {item.kind, name}); });
        if (!names.isEmpty())
            block(u"name-reused"_s, item,
                  tr("'%2' lists '%1' in `moved_from`, but another resource still has the name '%2', so this "
                     "run would remove '%1'. To rename it, undo that edit, first rename or remove the old "
                     "'%2', "
                     "and apply. To remove '%1', delete it from `moved_from`.")
                      .arg(item.name, names.first()));
        return !names.isEmpty();
    }

    void blockProtected(const model::ItemRef &item)
    {
        block(u"protected"_s, item,
              tr("The %1 is protected, and this run would destroy it. To destroy it, first apply its entry "
                 "with `protect: false`.")
                  .arg(describeItems({item})));
    }

    static gate::Remedy command(const QString &title, const QString &verb, const model::ItemRef &item,
                                const QStringList &options = {})
    {
        return gate::Remedy::command(title, QStringList{verb, item.kind.chopped(1), item.name} + options);
    }

    void offer(const QString &reason, const model::ItemRef &item, const QString &cause,
               const QList<gate::Remedy> &commands)
    {
        QString message = cause;
        for (const gate::Remedy &one : commands)
            message += u"\n  %1: %2"_s.arg(one.title, mention(one));
        m_review.blocks.append({reason, message, {cause, commands}, {item}});
    }

    // A forgotten request would delete the resource whenever its entry goes missing.
    void checkWithdrawn(const model::ItemRef &item)
    {
        if (m_configuration.settings.removed.isEmpty())
            return;
        const auto *request = aws::requestFor(m_configuration, item.kind, aws::resourceId(m_meta, item));
        if (request && !request->keep && isDeployed(m_meta, item))
            offer(u"requested"_s, item,
                  tr("The %1 is declared, but `removed` requests its deletion.").arg(describeItem(item)),
                  {command(tr("Withdraw the request"), u"undelete"_s, item),
                   command(tr("Delete it"), u"remove"_s, item)});
    }

    void checkRemoval(const model::ItemRef &item)
    {
        const auto builders =
            item.kind == aws::storagesKind ? config::BuilderClass::Storage : config::BuilderClass::Instance;
        meta::ResourceRecord record = aws::recordAtRemoval(m_configuration, m_meta, item);
        record.root = recordedRoot(m_meta, item);
        const model::Builder *builder = m_configuration.builder(builders, record.root);
        const bool isMissing = !m_configuration.item(item);
        const bool exists = isDeployed(m_meta, item);
        if (builder && !aws::runtimeOf(m_configuration, *builder))
            return; // externally managed
        if (isMissing && exists && !builder && !record.root.isEmpty()) {
            block(u"builder"_s, item,
                  tr("The %1 still exists, but its builder '%2' is no longer declared. Put the builder back, "
                     "and keep it until an apply has removed its resources.")
                      .arg(describeItem(item), record.root));
            return;
        }
        const RemovalDecision decision = decideRemoval(m_configuration, m_meta, m_options, item);
        m_review.removals.append(decision);
        const bool isProtected = record.protect && !record.retain;
        if (isMissing) {
            checkNameReuse(item, record);
            if (isProtected)
                blockProtected(item);
            if (blockClaimed(item))
                return;
        }
        // An instance may be only pinned. If the state has one after all, the check of its plan blocks that.
        const bool isUndecided = exists && decision.outcome == RemovalDecision::Outcome::Undecided;
        if (isUndecided && !isProtected)
            offer(u"missing"_s, item,
                  tr("The %1 (%2) is deployed, but no longer declared. %3")
                      .arg(describeItem(item), decision.id, decision.reason),
                  {command(tr("Restore the entry"), u"undelete"_s, item),
                   command(tr("Delete it"), u"remove"_s, item),
                   command(tr("Stop managing it"), u"remove"_s, item, {u"--keep"_s})});
        if (isMissing && !decision.isNamed && (exists || item.kind != aws::instancesKind))
            m_removals.append({item, record, isUndecided});
    }

    void checkMovedVolumes()
    {
        for (const aws::VolumeMove &move : aws::volumeMoves(m_configuration, m_meta)) {
            const model::ItemRef holder{aws::instancesKind, move.from};
            if (!m_configuration.item(holder) && isDeployed(m_meta, holder) &&
                aws::recordAtRemoval(m_configuration, m_meta, holder).retain)
                block(u"attached"_s, holder,
                      tr("Storage '%1' cannot move to '%3', because '%2' stays in AWS with its volumes. "
                         "Apply the "
                         "move before you remove '%2'.")
                          .arg(move.storage, move.from, move.to));
        }
    }

    // Builders of the same type count as one, so that a rename together with a change of builder is noticed
    // too.
    QString storageType(const QString &builder) const
    {
        const model::Builder *declared = m_configuration.builder(config::BuilderClass::Storage, builder);
        return declared ? declared->type : QString();
    }

    bool isSnapshotOfRemoved(const QString &id) const
    {
        return std::ranges::any_of(m_removals, [&](const Removal &one) {
            return m_meta.storageState.value(one.item.name).facts.value(u"snapshot_id"_s) == id;
        });
    }

    QList<model::ItemRef> addedEntries(const QString &kind, const QString &type) const
    {
        QList<model::ItemRef> added;
        for (const model::Storage &storage : m_configuration.storages) {
            // A volume from a snapshot is meant to have other data.
            if (kind == storage.kind &&
                (storage.snapshotId.isEmpty() || isSnapshotOfRemoved(storage.snapshotId)) &&
                (storage.state != "destroyed"_L1 || !m_meta.storageState.contains(storage.name)) &&
                !isRecorded(m_meta, storage.ref()) && (type.isEmpty() || storageType(storage.type) == type))
                added.append(storage.ref());
        }
        for (const model::Instance &instance : m_configuration.instances) {
            if (kind == instance.kind && !instance.ephemeral &&
                !m_meta.launchParams.value(instance.name).launched)
                added.append(instance.ref());
        }
        return added;
    }

    void checkRenames()
    {
        QMap<std::pair<QString, QString>, QList<model::ItemRef>> byType;
        for (const Removal &removal : std::as_const(m_removals))
            byType[{removal.item.kind, storageType(removal.record.root)}].append(removal.item);
        for (const auto &[key, removed] : byType.asKeyValueRange()) {
            QList<model::ItemRef> added = addedEntries(key.first, key.second);
            added.removeIf([this](const model::ItemRef &item) { return m_pendingRenames.contains(item); });
            if (added.isEmpty())
                continue;
            Advice advice{tr("Removed: %1. Added: %2.").arg(describeItems(removed), describeItems(added)) +
                          u' '};
            if (removed.size() == 1 && added.size() == 1) {
                m_review.likelyMoves.append({key.first, removed.first().name, added.first().name});
                advice.sentence += tr("If this is a rename, the resource and its data can be kept.");
                advice.remedies.append(gate::Remedy::runAgain(tr("Treat as a rename"), {u"--move"_s}));
            } else {
                advice.sentence += tr("Add `moved_from: [old name]` to each entry that you renamed.");
            }
            if (std::ranges::none_of(m_removals, &Removal::isUndecided))
                advice.remedies.append(
                    gate::Remedy::runAgain(tr("Remove the old and create the new"), {u"--no-move"_s}));
            m_review.blocks.prepend(gate::advisedBlock(u"rename"_s, advice, removed));
        }
    }

    bool fileWasEmptied(const Removal &removal) const
    {
        const auto isNeighbor = [&](const model::Item &item) {
            return removal.record.file.isEmpty() || item.file == removal.record.file;
        };
        return removal.item.kind == aws::storagesKind
                   ? std::ranges::none_of(m_configuration.storages, isNeighbor)
                   : std::ranges::none_of(m_configuration.instances, isNeighbor);
    }

    void checkRemovalCount()
    {
        m_removals.removeIf(
            [](const Removal &removal) { return removal.record.retain || removal.isUndecided; });
        const qsizetype count = m_removals.size();
        if (count == 0 || count == m_options.allowRemovals ||
            (count == 1 && !fileWasEmptied(m_removals.first())))
            return;
        QList<model::ItemRef> items;
        for (const Removal &removal : std::as_const(m_removals))
            items.append(removal.item);
        const QString number = QString::number(count);
        const QString cause =
            count == 1
                ? tr("The file that declared %1 is empty or missing.").arg(describeItems(items))
                : tr("%1 applied entries are no longer declared: %2.").arg(number, describeItems(items));
        m_review.blocks.append(gate::advisedBlock(
            u"removals"_s,
            {cause + u' ' + tr("Restore what is missing, or confirm that it is to be deleted."),
             {gate::Remedy::runAgain(tr("Confirm the removals"), {u"--allow-removals"_s, number})}},
            items));
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const RunOptions &m_options;
    meta::Resources m_resources;
    aws::Scope m_scope;
    QList<Removal> m_removals;
    QMap<model::ItemRef, QStringList> m_claims; ///< the entries that list a name in `moved_from`
    QSet<model::ItemRef> m_pendingRenames;      ///< `--move` must not give these another resource
    IntentReview m_review;
};

} // namespace

QSet<model::ItemRef> IntentReview::blockedItems() const
{
    QSet<model::ItemRef> items;
    for (const Block &block : blocks) {
        for (const model::ItemRef &item : block.items)
            items.insert(item);
    }
    return items;
}

IntentReview reviewIntent(const config::Configuration &configuration, const meta::MetaState &meta,
                          const RunOptions &options)
{
    IntentReview review = IntentReviewer(configuration, meta, options).review();
    std::optional<Block> first = options.redeploy ? std::nullopt : shutdownBlock(configuration, meta);
    if (const QList<ProjectChange> changes = projectChanges(configuration, meta); !changes.isEmpty())
        first = changes.first().block;
    if (!first)
        first = unseenBlock(configuration, meta, options, review.removals);
    if (!first)
        return review;
    // The other blocks would blame the user for what somebody else did.
    first->items += review.blockedItems().values();
    return {{*first}, {}, {}};
}

QStringList instancesMounting(const meta::MetaState &meta, const QString &storage)
{
    QStringList instances;
    const auto mountsIt = [&](const meta::LaunchMount &mount) {
        return mount.storage == storage && mount.type != "s3"_L1;
    };
    for (const auto &[name, launch] : meta.launchParams.asKeyValueRange()) {
        if (launch.launched && std::ranges::any_of(launch.mounts, mountsIt))
            instances.append(name);
    }
    return instances;
}

Result<void> canRestore(const config::Configuration &configuration, const meta::MetaState &meta,
                        const model::Storage &storage)
{
    const auto obstacle = [](const QString &message, const Advice &advice = {}) {
        return failureWith(u"restore"_s, message, advice);
    };
    if (storage.protect || meta::Resources(meta).find(storage.kind, storage.name).protect)
        return obstacle(
            IntentReviewer::tr("Storage '%1' is protected, so its volume cannot be replaced. First apply "
                               "it with `protect: false`.")
                .arg(storage.name));
    for (const QString &name : instancesMounting(meta, storage.name)) {
        if (aws::changesZone(storage, meta)) {
            if (meta.pins.pendingReplacements.contains(name))
                continue;
            const Remedy move = Remedies::move(name, storage.availabilityZone);
            return failureWith(
                u"restore"_s,
                {IntentReviewer::tr(
                     "Storage '%2' would leave the zone without instance '%1'. Move the instance too.")
                     .arg(name, storage.name),
                 {move}});
        }
        if (!configuration.instance(name) || meta.pins.pendingReplacements.contains(name))
            return obstacle(
                IntentReviewer::tr(
                    "Apply the removal or the replacement of instance '%1' before you restore '%2'.")
                    .arg(name, storage.name));
        if (!aws::updatesMountsAtBoot(configuration, meta, name))
            return obstacle(
                IntentReviewer::tr("Instance '%1' could not mount a new volume for '%2'. First apply with "
                                   "live updates while it "
                                   "is running, or restore the snapshot with --as.")
                    .arg(name, storage.name),
                {IntentReviewer::tr(
                     "Instance '%1' could not mount a new volume for '%2'. First apply with live updates "
                     "while it is running, or restore the snapshot as a new storage.")
                     .arg(name, storage.name),
                 {Remedies::restoreSnapshot(storage.snapshotId.isEmpty() ? u"ID"_s : storage.snapshotId)}});
    }
    return {};
}

const model::Storage *storageUsingBucket(const config::Configuration &configuration, const QString &bucket)
{
    for (const model::Storage &storage : configuration.storages) {
        if (storage.state != "destroyed"_L1 &&
            storageFacts(configuration, storage).value(u"bucket_name"_s) == bucket)
            return &storage;
    }
    return nullptr;
}

} // namespace csis::lifecycle
