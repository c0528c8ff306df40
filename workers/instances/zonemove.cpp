// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/zonemove.h"

#include "core/aws/addresses.h"
#include "core/aws/instanceviews.h"
#include "core/aws/volumemoves.h"
#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/config/singlefileloader.h"
#include "core/lifecycle/intent.h"
#include "core/meta/resources.h"
#include "core/model/singlefile.h"
#include "workers/cloud/launchsources.h"
#include "workers/cloud/powerchange.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/cloud/resourceactions.h"
#include "workers/files/system.h"
#include "workers/instances/images.h"
#include "workers/instances/instancefinder.h"
#include "workers/instances/snapshots.h"
#include "workers/project/projectedits.h"
#include "workers/runs/say.h"
#include "workers/tools/providers.h"
#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

// On a snapshot: the instance that could still write to the volume afterward.
constexpr auto stoppedInstanceTag = "csis_stopped_instance"_L1;

/// One run of `move`. Nothing that it does loses data.
class ZoneMove
{
public:
    ZoneMove(const MoveRequest &request, const LoadedTree &tree, const model::Instance &instance,
             const model::AwsRuntime &runtime)
        : m_request(request), m_tree(tree), m_instance(instance), m_runtime(runtime), m_resources(tree.meta)
    {
        for (const model::StorageMapping &mapping : instance.storages) {
            const model::Storage *storage = tree.configuration->storage(mapping.storage);
            if (storage && tree.configuration->builderAs<model::EbsBuilder>(config::BuilderClass::Storage,
                                                                            storage->type))
                m_volumes.append(storage);
        }
    }

    Result<QString> run()
    {
        return check().and_then([this]() -> Result<QString> {
            const bool isThere = !isLaunched() || zoneOf(m_instance) == m_request.zone;
            if (!isThere || !leaving().isEmpty())
                return takeSnapshots().and_then([this] { return save(true); }).transform([this] {
                    return tr("The next apply re-creates instance '%1' and its volumes in %2. Do not "
                              "start it before that. To take this back, run `%3` with the zone that it is"
                              " in.")
                        .arg(m_instance.name, m_request.zone, mention(Remedies::move(m_instance.name)));
                });
            if (m_request.zone == (m_instance.availabilityZone.isEmpty() ? aws::viewOf(m_runtime).zone
                                                                         : m_instance.availabilityZone))
                return tr("Instance '%1' is in %2 already.").arg(m_instance.name, m_request.zone);
            return save(false).transform([this] {
                return tr("Instance '%1' is declared in %2, and nothing has to move.")
                    .arg(m_instance.name, m_request.zone);
            });
        });
    }

    Result<cloud::AwsClient> signIn() const
    {
        return clientOfBuilder(
            m_tree, *m_tree.configuration->builder(config::BuilderClass::Instance, m_instance.type));
    }

    Result<QStringList> offeredZones(const cloud::AwsClient &client) const
    {
        return cloud::zonesOffering(client, aws::machineTypeOf(*m_tree.configuration, m_instance));
    }

private:
    static std::unexpected<Error> rejected(const QString &message)
    {
        return failure(u"move.rejected"_s, message);
    }
    meta::ResourceRecord recordOf(const model::Item &item) const
    {
        return m_resources.find(item.kind, item.name);
    }
    QString zoneOf(const model::Item &item) const
    {
        return recordOf(item).settings.value(u"availability_zone"_s);
    }
    bool isLaunched() const { return m_tree.meta.launchParams.value(m_instance.name).launched; }

    QList<const model::Storage *> leaving() const
    {
        QList<const model::Storage *> volumes = m_volumes;
        volumes.removeIf([this](const model::Storage *one) {
            return m_tree.meta.storageState.value(one->name).state != "active"_L1 ||
                   zoneOf(*one) == m_request.zone;
        });
        return volumes;
    }

    Result<void> check() const
    {
        if (aws::viewOf(m_runtime).subnet != "default"_L1 ||
            !(m_tree.configuration->isSingleFile || aws::hasInstanceZones(m_runtime)))
            return rejected(tr("Only an instance in a default subnet can move. With separate files, its "
                               "runtime also needs `networking.instance_zones: true`."));
        if (model::regionOfZone(m_request.zone) != m_runtime.region)
            return failure(
                u"move.zone"_s,
                tr("'%1' is not a zone of %2. Write one such as %2b.").arg(m_request.zone, m_runtime.region));
        const QString isProtected =
            tr("'%1' is protected, and a move replaces it. First apply it with `protect: false`.");
        if (m_instance.protect || recordOf(m_instance).protect)
            return rejected(isProtected.arg(m_instance.name));
        for (const model::Storage *storage : leaving()) {
            if (storage->protect || recordOf(*storage).protect)
                return rejected(isProtected.arg(storage->name));
            QStringList others = lifecycle::instancesMounting(m_tree.meta, storage->name);
            others.removeAll(m_instance.name);
            if (model::regionOfZone(zoneOf(*storage)).isEmpty() || !others.isEmpty() ||
                (aws::isRestoredInPlace(*storage, m_tree.meta) && !aws::changesZone(*storage, m_tree.meta)))
                return rejected(tr("Storage '%1' has changes that are not applied or recorded. Apply first.")
                                    .arg(storage->name));
        }
        return edit(m_tree)
            .files()
            .and_then([this](const QMap<QString, QByteArray> &files) {
                TreeOptions options = m_request.project.options;
                options.edited = files;
                return loadTree(options, files::SystemClock().now());
            })
            .and_then([](const LoadedTree &moved) -> Result<void> {
                // The other errors go away with the snapshots and the replacement.
                for (const Diagnostic &problem : validateTree(moved, true, tools::toolEnvironment()).found) {
                    if (problem.severity == Severity::Error &&
                        (problem.id == "modules.outdated"_L1 || problem.id == "placement.zones"_L1))
                        return rejected(problem.message);
                }
                return {};
            });
    }

    Result<void> takeSnapshots()
    {
        const Result<cloud::AwsClient> client = signIn();
        const QString type = aws::machineTypeOf(*m_tree.configuration, m_instance);
        const Result<QStringList> zones = client.and_then(std::bind_front(&ZoneMove::offeredZones, this));
        if (!zones)
            return std::unexpected(zones.error());
        if (!zones->contains(m_request.zone))
            return failure(u"move.zone"_s, tr("AWS does not offer %1 in %2. Choose from: %3.")
                                               .arg(type, m_request.zone, zones->join(u", "_s)));
        const QString ami = m_tree.meta.pins.instances.value(m_instance.name);
        const bool keepsAmi = ami.startsWith("ami-"_L1) && m_instance.imagePolicy != "follow"_L1;
        const Result<bool> hasAmi = keepsAmi ? cloud::isAmiAvailable(*client, ami) : true;
        if (!hasAmi)
            return std::unexpected(hasAmi.error());
        if (!*hasAmi)
            return failureWith(u"move.rejected"_s,
                               {tr("Instance '%1' could not follow its volumes, because %2 is no longer "
                                   "available. Nothing was changed.")
                                    .arg(m_instance.name, ami),
                                {Remedies::upgradeImage(m_instance.name)}});
        if (!m_request.approves(
                tr("Stop instance '%1' and take snapshots of its volumes? This ends its sessions and erases "
                   "instance store disks. Its root volume will not move, and %2 may have no capacity either.")
                    .arg(m_instance.name, m_request.zone)))
            return rejected(tr("Not approved; nothing was changed. Use --yes to skip the prompt."));
        // A launch that failed has left no instance.
        const Result<FoundInstance> found =
            InstanceFinder(u"move"_s, m_request.project, SessionUse::None).find(m_instance.name);
        Result<void> status = found.and_then([&](const FoundInstance &one) {
            return cloud::stopInstances(*client, {one.machine.id}, m_request.progress);
        });
        if (!found &&
            (found.error().id == "machine.absent"_L1 || found.error().id == "machine.not-launched"_L1))
            status = {};
        for (const model::Storage *storage : leaving()) {
            const QString name =
                u"csis-%1-move-%2"_s.arg(hclLabel(storage->name), runId(files::SystemClock().now()));
            auto tags = snapshotTags(*m_tree.configuration, m_runtime, storage->ref(), name);
            if (found)
                tags.insert(stoppedInstanceTag, found->machine.id);
            status =
                status.and_then([&] { return cloud::startSnapshot(*client, recordOf(*storage).id, tags); })
                    .transform([&](const QString &id) {
                        m_request.progress(tr("Started snapshot %1 of storage '%2'.").arg(id, storage->name));
                        m_snapshots.insert(storage->name, id);
                    });
        }
        for (const QString &id : std::as_const(m_snapshots))
            status = status.and_then([&] { return cloud::awaitSnapshot(*client, id, m_request.progress); });
        return status;
    }

    config::ProjectEdit edit(const LoadedTree &tree) const
    {
        config::ProjectEdit project(tree.loaded(), tree.texts);
        for (const model::Storage *storage : m_volumes) {
            const config::Place entry = project.entry(storage->ref());
            project.setYaml(entry / u"availability_zone", m_request.zone);
            if (m_snapshots.contains(storage->name)) {
                project.setYaml(entry / u"snapshot_id", m_snapshots.value(storage->name));
                project.setYaml(entry / u"replaces_volume", recordOf(*storage).id);
            } else if (aws::changesZone(*storage, m_tree.meta)) {
                project.remove(entry / u"snapshot_id");
                project.remove(entry / u"replaces_volume");
            }
        }
        project.setYaml(project.entry(m_instance.ref()) / u"availability_zone", m_request.zone);
        return project;
    }

    Result<void> setReplaced(bool isReplaced) const
    {
        const CommandAnswer answer =
            scheduleReplacement(m_request.project.options, m_instance.name, !isReplaced);
        return answer.exit == 0 ? Result<void>() : rejected(answer.err.join(u'\n'));
    }

    // The files are read again, because the snapshots can take hours.
    Result<void> save(bool replaces) const
    {
        const bool changesRequest =
            isLaunched() && replaces != m_tree.meta.pins.pendingReplacements.contains(m_instance.name);
        return (changesRequest ? setReplaced(replaces) : Result<void>()).and_then([&] {
            const Result<void> saved = loadTree(m_request.project.options, files::SystemClock().now())
                                           .and_then([this](const LoadedTree &tree) -> Result<void> {
                                               if (const auto failed = loadFailure(tree))
                                                   return rejected(failed->err.join(u'\n'));
                                               return saveEdit(tree, edit(tree));
                                           });
            return !saved && changesRequest ? setReplaced(!replaces).and_then([&] { return saved; }) : saved;
        });
    }

    const MoveRequest &m_request;
    const LoadedTree &m_tree;
    const model::Instance &m_instance;
    const model::AwsRuntime &m_runtime;
    meta::Resources m_resources;
    QList<const model::Storage *> m_volumes;
    QMap<QString, QString> m_snapshots; ///< by storage
};

// Returns whether any volume moves.
Result<bool> checkUnused(const cloud::AwsClient &client, const LoadedTree &tree, const QString &builder)
{
    auto moved = tree.configuration->storages | std::views::filter([&](const model::Storage &storage) {
                     return storage.type == builder && aws::changesZone(storage, tree.meta);
                 });
    if (moved.empty())
        return false;
    const auto machines = client.machinesNamed({});
    const auto snapshots = client.snapshotsNamed({});
    if (!machines || !snapshots)
        return std::unexpected(machines ? snapshots.error() : machines.error());
    for (const model::Storage &storage : moved) {
        const QString holder = lifecycle::instancesMounting(tree.meta, storage.name).value(0);
        const auto machine =
            std::ranges::find(*machines, meta::instanceId(tree.meta, holder), &live::Machine::id);
        const auto snapshot = std::ranges::find(*snapshots, storage.snapshotId, &live::Resource::id);
        const auto time = [](const QString &text) { return QDateTime::fromString(text, Qt::ISODate); };
        if (machine == machines->end() && snapshot != snapshots->end() &&
            snapshot->tags.contains(stoppedInstanceTag))
            return failureWith(u"side-effect.unsafe"_s,
                               {tr("AWS no longer lists the instance of %1, which may have run since the "
                                   "snapshot. Move it again, so that no data stays behind.")
                                    .arg(storage.name),
                                {}});
        if (machine == machines->end() ||
            ((machine->state == "stopped"_L1 || !machine->stands()) && snapshot != snapshots->end() &&
             time(machine->started) <= time(snapshot->settings.value(u"started"_s))))
            continue;
        return failureWith(
            u"side-effect.unsafe"_s,
            tr("Instance '%1' has run since the snapshot of '%2', so the move would leave data"
               " behind. Run `%3` again.")
                .arg(holder, storage.name, mention(Remedies::move(holder, storage.availabilityZone))),
            {{}, {Remedies::move(holder, storage.availabilityZone)}});
    }
    return true;
}

} // namespace

CommandAnswer requestMove(const MoveRequest &request)
{
    if (const auto failed = request.project.failure())
        return *failed;
    const LoadedTree *tree = &request.project.tree();
    const model::Instance *instance = tree->configuration->instance(request.instance);
    const model::Builder *builder =
        instance ? tree->configuration->builder(config::BuilderClass::Instance, instance->type) : nullptr;
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(*tree->configuration, *builder) : nullptr;
    if (!runtime)
        return request.project.rejectOutdated({request.instance})
            .value_or(refusal(tr("The project has no AWS instance named '%1'.").arg(request.instance)));
    QStringList names{instance->name};
    for (const model::StorageMapping &mapping : instance->storages)
        names.append(mapping.storage);
    if (const auto rejected = request.zone.isEmpty() ? std::nullopt : request.project.rejectOutdated(names))
        return *rejected;
    ZoneMove move(request, *tree, *instance, *runtime);
    const Result<QStringList> lines =
        request.zone.isEmpty() ? move.signIn().and_then(std::bind_front(&ZoneMove::offeredZones, &move))
                               : move.run().transform([](const QString &line) { return QStringList{line}; });
    if (lines)
        return {0, *lines, {}};
    return refusal(lines.error(), lines.error().id == "move.zone"_L1 ? u"--zone"_s : QString());
}

Result<void> requireUnusedSinceMove(const cloud::AwsClient &client, const LoadedTree &tree,
                                    const QString &builder)
{
    return cloud::staysStopped(client, [&] { return checkUnused(client, tree, builder); })
        .transform([](bool) {});
}

} // namespace csis::runs
