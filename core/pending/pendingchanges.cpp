// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/pending/pendingchanges.h"

#include "core/aws/addresses.h"
#include "core/aws/directssh.h"
#include "core/aws/grants.h"
#include "core/aws/instanceparts.h"
#include "core/aws/removalrecords.h"
#include "core/aws/storagetype.h"
#include "core/aws/volumemoves.h"
#include "core/base/remedies.h"
#include "core/lifecycle/accountchanges.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/intent.h"
#include "core/lifecycle/revocations.h"
#include "core/lifecycle/sharedrecords.h"
#include "core/lifecycle/unseen.h"
#include "core/meta/applied.h"
#include "core/model/singlefile.h"
#include "core/pending/homelocations.h"
#include "core/pending/launchcomparison.h"
#include "core/secrets/opener.h"

using namespace Qt::StringLiterals;

namespace csis::pending {
namespace {

using Action = Pending::Action;

/// Goes through the items of a project.
class ProjectComparison
{
    Q_DECLARE_TR_FUNCTIONS(csis::pending::ProjectComparison)

public:
    ProjectComparison(const config::Configuration &configuration, const meta::MetaState &meta,
                      const Observations &observed)
        : m_configuration(configuration), m_meta(meta), m_observed(observed),
          m_scope{.configuration = configuration, .meta = meta}, m_updates(configuration, meta),
          m_roots(meta::appliedRoots(meta))
    {
    }

    PendingChanges run()
    {
        for (const model::Storage &storage : m_configuration.storages)
            addStorage(storage);
        for (const model::Instance &instance : m_configuration.instances)
            addInstance(instance);
        for (const model::AwsRuntime *runtime : aws::accountRuntimes(m_configuration))
            addAccount(*runtime);
        if (!m_meta.storageState.isEmpty() || !m_meta.launchParams.isEmpty()) {
            lifecycle::RunOptions options = m_observed.run ? *m_observed.run : lifecycle::RunOptions();
            options.redeploy = true; // that block would hide the others
            for (const model::ItemRef &item : lifecycle::pendingRemovals(m_configuration, m_meta))
                addRemoval(lifecycle::decideRemoval(m_configuration, m_meta, options, item));
            addObstacles(options);
        }
        markRestoredAccess();
        locateHomes();
        if (m_observed.omitsUnseen)
            omitUnseen();
        if (m_configuration.opened)
            std::ranges::for_each(m_changes.items, std::bind_front(&ProjectComparison::conceal, this));
        return std::move(m_changes);
    }

private:
    void keep(Pending &&item, bool hasUnknown = false)
    {
        if (hasUnknown)
            m_changes.unknown.append(item.ref());
        if (item.action == Action::Update && item.settings.isEmpty() && item.inside.isEmpty() &&
            item.immutable.isEmpty() && !item.isEphemeral)
            return;
        item.location = m_configuration.locate(item.ref());
        m_changes.items.append(std::move(item));
    }

    void omitUnseen()
    {
        const lifecycle::UnseenChanges unseen(m_meta);
        m_changes.items.removeIf([&](const Pending &item) {
            const QString change = unseen.of(item.ref());
            if (!change.isEmpty() && !m_changes.unseen.contains(change))
                m_changes.unseen.append(change);
            return !change.isEmpty();
        });
    }

    void addAccount(const model::AwsRuntime &runtime)
    {
        const model::ItemRef ref = aws::accountItem(m_configuration, runtime.name);
        Pending item{{ref.name, ref.kind, ref.name}};
        item.settings = lifecycle::accountChanges(m_configuration, m_meta, runtime);
        bool isUnknown = false;
        if (m_observed.expectsAccount && meta::preparedAccounts(m_meta).value(runtime.name).isEmpty()) {
            const aws::BootstrapInputs needs = aws::bootstrapNeeds(m_configuration, runtime);
            if (lifecycle::deployedItems(m_meta).isEmpty()) {
                item.action = Action::Create;
                item.settings = lifecycle::publicChanges(m_configuration, {}, aws::withNeeds({}, needs));
            } else {
                isUnknown = needs.budget.has_value(); // the instances have recorded `access` and the boundary
            }
        }
        for (SettingChange &change : item.settings)
            change.location = placeOfAccountKey(runtime, change.key);
        keep(std::move(item), isUnknown);
    }

    // Nothing for a key that many entries can have.
    Location placeOfAccountKey(const model::AwsRuntime &runtime, const QString &key) const
    {
        QList<std::pair<model::ItemRef, QString>> sources{
            {terraform::settingsRef(), key},
            {runtime.ref(), key.startsWith("tags."_L1) ? u"default_"_s + key : key}};
        for (const model::Group &group : m_configuration.groups)
            sources.append({group.ref(), key});
        for (const auto &[owner, path] : std::as_const(sources)) {
            const Location where = m_configuration.locate(owner, path);
            if (where != m_configuration.locate(owner) && where.file != model::impliedFile &&
                key != "storages"_L1)
                return where;
        }
        return {};
    }

    template<typename Item> void compareProtection(ItemComparison &comparison, const Item &item) const
    {
        comparison.comparePolicy(item, aws::takesFinalSnapshot(m_configuration, item));
        const bool isExplicit = m_configuration.settings.config.explicitRemoval;
        if (const auto root = m_roots.constFind(item.type);
            root != m_roots.cend() && root->explicitRemoval != isExplicit)
            comparison.add({u"explicit_removal"_s, flagValue(!isExplicit), flagValue(isExplicit),
                            isExplicit ? Consequence::InPlace : Consequence::LostProtection},
                           {{terraform::settingsRef(), u"explicit_removal"_s}});
    }

    template<typename View>
    const View &rootOf(QHash<QString, View> &views, const auto &builder,
                       const model::AwsRuntime &runtime) const
    {
        const auto known = views.constFind(builder.name);
        return known != views.cend() ? *known
                                     : *views.insert(builder.name, aws::viewOf(m_scope, builder, runtime));
    }

    void addStorage(const model::Storage &storage)
    {
        const auto *builder =
            m_configuration.builderAs<model::AwsStorageBuilder>(config::BuilderClass::Storage, storage.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        if (!runtime || storage.state == "destroyed"_L1)
            return;
        Pending item{
            {builder->name, storage.kind, storage.name, Action::Update, builder->traits().capability}};
        const meta::StorageRecord state = m_meta.storageState.value(storage.name);
        const bool isActive = storage.state == "active"_L1;
        if (state.state.isEmpty() || state.state == "destroyed"_L1) {
            item.action = isActive ? Action::Create : Action::Update;
            item.startsEmpty =
                !state.state.isEmpty() && storage.snapshotId.isEmpty() && storage.fileSystemId.isEmpty();
            keep(std::move(item));
            return;
        }
        ItemComparison comparison(m_configuration, m_meta, item);
        if (aws::changesZone(storage, m_meta))
            item.action = Action::Replace;
        item.keepsSnapshot = !isActive && builder->traits().archives;
        comparison.add({u"state"_s, state.state, storage.state,
                        item.keepsSnapshot ? Consequence::Deletion : Consequence::InPlace});
        if (isActive && state.state != "archived"_L1 &&
            state.facts.value(u"type"_s, item.type) == item.type) {
            const aws::StorageRootView &root = rootOf(m_storageRoots, *builder, *runtime);
            const aws::StorageView view = aws::viewOf(m_scope, storage, {});
            comparison.compareTable(aws::storageSettings(root.kind), {root, view});
            comparison.compareRole(u"csis_backup"_s, root.backupRole);
            if (view.fileSystemId.isEmpty())
                comparison.compareTags(aws::declaredTags(root, view), *runtime);
        }
        if (item.type == "efs"_L1 && !item.formerName.isEmpty() && !storage.tags.contains(u"Name"_s))
            comparison.add(
                {.key = u"tags.Name"_s,
                 .before = comparison.recorded().record().createdAs,
                 .after = storage.name,
                 .obstacle =
                     tr("A file system keeps its first name in AWS, unless you write `tags: {Name: %1}`.")
                         .arg(storage.name)});
        if (aws::isRestoredInPlace(storage, m_meta)) {
            item.action = Action::Replace;
            item.keepsSnapshot = true;
            comparison.add(
                {u"snapshot_id"_s, valueOrUnset(state.facts.value(u"snapshot_id"_s)), storage.snapshotId});
        }
        compareProtection(comparison, storage);
        keep(std::move(item), comparison.hasUnknown());
    }

    void addInstance(const model::Instance &instance)
    {
        const auto *builder = m_configuration.builderAs<model::TofuInstanceBuilder>(
            config::BuilderClass::Instance, instance.type);
        const model::AwsRuntime *runtime = builder ? aws::runtimeOf(m_configuration, *builder) : nullptr;
        if (!runtime)
            return;
        Pending item{{instance.type, instance.kind, instance.name}};
        if (const auto launch = m_meta.launchParams.constFind(instance.name);
            launch == m_meta.launchParams.cend() || !launch->launched) {
            // Every apply launches an ephemeral one, so that is no difference. See ephemeralLaunches().
            item.action = instance.ephemeral ? Action::Update : Action::Create;
            item.isUnfinished = lifecycle::isDeployed(m_meta, instance.ref());
            keep(std::move(item));
            return;
        }
        const std::optional<aws::InstanceView> durable = m_updates.viewOf(instance);
        const aws::InstanceView &view = durable ? *durable : aws::viewOf(m_scope, instance, *runtime);
        const aws::InstanceCall call{rootOf(m_instanceRoots, *builder, *runtime), view};
        item.action = view.replaced ? Action::Replace : Action::Update;
        item.keepsSnapshot = view.replaced && view.finalSnapshot;
        item.isEphemeral = instance.ephemeral && m_meta.launchParams[instance.name].ephemeral;
        ItemComparison comparison(m_configuration, m_meta, item);
        compareLaunch(m_scope, call, comparison, item);
        for (const aws::MountView &mount : view.mounts) {
            if (aws::isRestoredInPlace(*m_configuration.storage(mount.storage), m_meta) &&
                !item.attached.contains(mount.storage))
                item.attached.append(mount.storage);
        }
        item.joinsGroups =
            !aws::mountsThatAddGroups(m_scope, call.root, view, comparison.recorded().record()).isEmpty() ||
            aws::joinsSshGroup(call.root, view, comparison.recorded().record());
        item.changesHostKey = view.replaced && !view.sshFrom.isEmpty() &&
                              !comparison.recorded().stored(aws::sshAddressKey).isEmpty();
        bool isKnown = true;
        if (durable) {
            comparison.compareTable(aws::instanceSettings(), call);
            model::Tags tags = view.tags;
            if (!call.root.configTag.isEmpty())
                tags.insert(u"csis_config"_s, call.root.configTag);
            comparison.compareTags(tags, *runtime);
            comparison.compareRole(u"csis_schedule"_s, call.root.scheduleRole);
            compareProtection(comparison, instance);
            isKnown = compareInside(view, comparison, item);
        }
        keep(std::move(item), comparison.hasUnknown() || !isKnown);
    }

    // Returns false if there is something to compare, but no record of it.
    bool compareInside(const aws::InstanceView &view, ItemComparison &comparison, Pending &item)
    {
        using enum Pending::Power;
        if (const auto isStopped = m_observed.isStopped.constFind(view.name);
            isStopped != m_observed.isStopped.cend())
            item.power = *isStopped ? Stopped : Running;
        const QString id = meta::instanceId(m_meta, view.name);
        const meta::InstanceContents &recorded = comparison.recorded().record().contents;
        const std::optional<meta::InstanceContents> known =
            !id.isEmpty() && recorded.instance == id
                ? recorded
                : m_updates.known(view.name, id, m_observed.launchScripts);
        if (!known)
            return !view.firstBoot && !view.isLive;
        item.updatesAtBoot = !view.replaced && known->fetchesAccounts && view.fetchesAccounts();
        const lifecycle::PendingUpdate update = m_updates.compare(view, *known);
        if (update.isEmpty())
            return true;
        Advice advice;
        if (!view.replaced)
            item.inside = update;
        if (view.replaced || view.isLive)
            item.access = update.access;
        else
            advice = {tr("An apply does this only with `config.live_updates: true` and `session_mechanism: "
                         "ssm`. Set them, or replace the instance."),
                      {Remedies::replace(view.name)}};
        const QString obstacle = offering(advice);
        if (view.isLive && !view.replaced) {
            item.updates = update.changes;
            item.restated = update.restated;
            if (item.power == Unknown && update.isPostponed)
                item.power = WasStopped;
        } else if (update.settings.isEmpty()) {
            item.obstacle = obstacle;
            item.advice = advice;
        }
        for (SettingChange change : update.settings) {
            change.obstacle = obstacle;
            change.advice = advice;
            if (item.waitsForStart())
                change.consequence = Consequence::Waiting;
            comparison.add(change,
                           {{change.owner.isEmpty() ? view.ref() : model::ItemRef{u"users"_s, change.owner},
                             change.key}});
        }
        return true;
    }

    void markRestoredAccess()
    {
        using enum AccessChange::Kind;
        for (const meta::Revocation &undone : lifecycle::undoneRevocations(m_configuration, m_meta)) {
            const AccessChange::Kind gain = undone.what == aws::loginGrant  ? GainsLogin
                                            : undone.what == aws::sudoGrant ? GainsSudo
                                                                            : GainsKey;
            for (Pending &item : m_changes.items) {
                for (AccessChange &change : item.access)
                    change.wasRevoked |= change.user == undone.user && change.kind == gain &&
                                         (undone.instance.isEmpty() || undone.instance == item.name);
            }
        }
    }

    void locateHomes()
    {
        for (Pending &item : m_changes.items) {
            QStringList leavers;
            for (const AccessChange &change : std::as_const(item.access)) {
                if (change.kind == AccessChange::Kind::LosesLogin)
                    leavers.append(change.user);
            }
            if (!leavers.isEmpty())
                item.homes = HomeLocations(m_configuration, m_meta, m_changes).find(item.name, leavers);
        }
    }

    void addRemoval(const lifecycle::RemovalDecision &decision)
    {
        using enum lifecycle::RemovalDecision::Outcome;
        const model::ItemRef &ref = decision.item;
        const bool isStorage = ref.kind == aws::storagesKind;
        Pending item{{lifecycle::recordedRoot(m_meta, ref), ref.kind, ref.name,
                      decision.outcome == Keep ? Action::Forget : Action::Destroy}};
        const model::Builder *builder = m_configuration.builder(
            isStorage ? config::BuilderClass::Storage : config::BuilderClass::Instance, item.root);
        if (!lifecycle::isDeployed(m_meta, ref) || (builder && !aws::runtimeOf(m_configuration, *builder)))
            return;
        item.keepsSnapshot = aws::recordAtRemoval(m_configuration, m_meta, ref).finalSnapshot;
        item.needsRemovalRequest = decision.outcome == Undecided;
        if (isStorage)
            item.type = m_meta.storageState.value(ref.name).facts.value(u"type"_s);
        if (const model::Storage *entry = isStorage ? m_configuration.storage(ref.name) : nullptr) {
            item.keepsSnapshot = aws::takesFinalSnapshot(m_configuration, *entry);
            ItemComparison(m_configuration, m_meta, item)
                .add({u"state"_s, m_meta.storageState.value(ref.name).state, entry->state,
                      Consequence::Deletion});
        } else if (!decision.isNamed) {
            for (const Pending &other : std::as_const(m_changes.items)) {
                const model::Storage *storage = isStorage ? m_configuration.storage(other.name) : nullptr;
                const QString snapshot = storage ? storage->snapshotId : QString();
                if (other.action == Action::Create && other.kind == item.kind && other.type == item.type &&
                    (snapshot.isEmpty() ||
                     snapshot == m_meta.storageState.value(ref.name).facts.value(u"snapshot_id"_s)))
                    item.possibleNames.append(other.name);
            }
        }
        keep(std::move(item));
    }

    // A block's own message is about the flags of a run.
    void adviseOnRemoval(Pending &item) const
    {
        const QString rename =
            item.possibleNames.isEmpty()
                ? QString()
                : tr("If you renamed it, add `moved_from: [%1]` to the new entry.").arg(item.name) + u' ';
        const Remedy remove = Remedies::remove(item.kind, item.name);
        const Remedy undelete = Remedies::undelete(item.kind, item.name);
        item.advice = {rename + tr("Confirm its deletion, or bring its entry back."), {remove, undelete}};
        item.obstacle = offering(item.advice);
    }

    void addObstacles(const lifecycle::RunOptions &options)
    {
        for (const lifecycle::Block &block :
             lifecycle::reviewIntent(m_configuration, m_meta, options).blocks) {
            if (block.id == "revoked"_L1 &&
                block.items.value(0).kind != aws::accountsKind) // it concerns a person
                continue;
            const bool isUnconfirmed =
                block.id == "missing"_L1 || block.id == "rename"_L1 || block.id == "removals"_L1;
            for (const model::ItemRef &ref : block.items) {
                const model::Storage *storage =
                    ref.kind == aws::storagesKind ? m_configuration.storage(ref.name) : nullptr;
                const model::Instance *instance =
                    ref.kind == aws::instancesKind ? m_configuration.instance(ref.name) : nullptr;
                if ((storage && aws::hasEncryptedPart(storage->type)) ||
                    (instance && aws::hasEncryptedPart(instance->type)))
                    continue; // its builder is not known
                auto item = std::ranges::find(m_changes.items, ref, &Pending::ref);
                if (item == m_changes.items.end())
                    item = m_changes.items.insert(item,
                                                  {{lifecycle::recordedRoot(m_meta, ref), ref.kind, ref.name},
                                                   m_configuration.locate(ref)});
                if (!isUnconfirmed || item->obstacle.isEmpty()) {
                    item->obstacle = block.message.simplified();
                    item->advice = {block.advice.sentence.simplified(), block.advice.remedies};
                    if (isUnconfirmed)
                        adviseOnRemoval(*item);
                    item->needsRemovalRequest = isUnconfirmed;
                }
            }
        }
    }

    void conceal(Pending &item) const
    {
        const auto hide = [this](QString &text) { text = m_configuration.opened->conceal(text); };
        hide(item.obstacle);
        const auto hideAdvice = [this](Advice &advice) {
            advice = concealedAdvice(
                advice, [this](const QString &text) { return m_configuration.opened->conceal(text); });
        };
        hideAdvice(item.advice);
        std::ranges::for_each(item.updates, hide);
        std::ranges::for_each(item.restated, hide);
        std::ranges::for_each(item.inside.changes, hide);
        for (AccessChange &change : item.access) {
            hide(change.user);
            hide(change.formerName);
        }
        for (SettingChange &change : item.settings) {
            hide(change.owner);
            hide(change.obstacle);
            hideAdvice(change.advice);
        }
    }

    const config::Configuration &m_configuration;
    const meta::MetaState &m_meta;
    const Observations &m_observed;
    const aws::Scope m_scope;
    lifecycle::InstanceUpdates m_updates;
    const meta::AppliedRoots m_roots;
    QHash<QString, aws::StorageRootView> m_storageRoots;
    QHash<QString, aws::InstanceRootView> m_instanceRoots;
    PendingChanges m_changes;
};

} // namespace

const Pending *PendingChanges::find(const model::ItemRef &item) const
{
    const auto found = std::ranges::find_if(
        items, [&](const Pending &one) { return one.name == item.name && one.kind == item.kind; });
    return found == items.end() ? nullptr : &*found;
}

QStringList PendingChanges::insideNotes() const
{
    QStringList notes;
    for (const Pending &item : items) {
        if (!item.inside.isEmpty())
            notes.append(lifecycle::InstanceUpdates::describe(item.inside));
    }
    return notes;
}

PendingChanges pendingChanges(const config::Configuration &configuration, const meta::MetaState &meta,
                              const Observations &observed)
{
    return ProjectComparison(configuration, meta, observed).run();
}

} // namespace csis::pending
