// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/leftparts.h"

#include "core/aws/addresses.h"
#include "core/aws/bootstraproot.h"
#include "core/aws/directssh.h"
#include "core/aws/instanceparts.h"
#include "core/aws/instanceroot.h"
#include "core/aws/projecttag.h"
#include "core/aws/publishedprogram.h"
#include "core/aws/scheduleactions.h"
#include "core/aws/serviceroles.h"
#include "core/aws/storageroot.h"
#include "core/aws/unfinishedwork.h"
#include "core/base/tofustate.h"
#include "core/lifecycle/appliedsettings.h"
#include "core/lifecycle/removals.h"
#include "core/meta/applied.h"
#include "core/model/statelessbackend.h"
#include "core/pending/pendingchanges.h"
#include "core/terraform/backend.h"
#include "workers/cloud/backuppolicies.h"
#include "workers/cloud/leftoverparts.h"
#include "workers/process/aside.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

#include <QThreadPool>

#include <algorithm>
#include <functional>
#include <future>
#include <vector>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// The search of one root module. It looks everywhere after an unfinished apply and before a shutdown, and
/// otherwise only where the plan would collide with a part or orphan it.
///
/// A part counts as the project's if its name has the ID of a recorded instance or the project's own label,
/// or if it has the project's tag. Whatever serves a resource that the root module does not have stays.
class PartSearch
{
public:
    PartSearch(const Checkout &checkout, const Observation &seen,
               QMap<model::ItemRef, aws::Leftover> &leftovers, const model::Builder &builder,
               const model::AwsRuntime &runtime, const pending::PendingChanges &pending)
        : m_checkout(checkout), m_seen(seen), m_leftovers(leftovers), m_builder(builder), m_runtime(runtime),
          m_pending(pending), m_resources(checkout.meta()),
          m_isThorough(checkout.request.isShutdown || seen.followsKilledApply ||
                       aws::isLastApplyUnfinished(checkout.meta(), builder.name))
    {
    }

    /// For a sign of an unfinished apply that no record has.
    void lookEverywhere() { m_isThorough = true; }

    void ofInstances()
    {
        const QMap<QString, QString> ids = instanceIds();
        QMap<QString, QMap<QString, QString>> parts = schedulesOf(ids);
        const bool hasLostState = meta::appliedRoots(m_checkout.meta()).value(m_builder.name).hasLostState;
        if (hasLostState)
            findSharedGroup(ids);
        if (m_isThorough || hasLostState ||
            std::ranges::contains(m_pending.items, m_builder.name, &pending::Pending::root))
            addParameters(ids, parts, m_isThorough || hasLostState);
        for (const auto &[name, found] : parts.asKeyValueRange())
            importOrDelete(name, ids[name], found);
        if (!m_isThorough)
            return;
        findSshParts(ids);
        deleteUnusedGroups(u"csis-instances-"_s);
        deleteUnusedGroups(aws::sshGroupPrefix);
        if (!m_checkout.request.isShutdown && !ids.isEmpty())
            findAttachments(ids);
    }

    void ofVolumes()
    {
        const QString part = u"aws_dlm_lifecycle_policy.this[0]"_s;
        QStringList lacking;
        for (const model::Storage &storage : m_checkout.emitted().storages) {
            if (storage.type == m_builder.name && storage.backup && storage.state == "active"_L1 &&
                !m_resources.find(storage.kind, storage.name).parts.contains(part))
                lacking.append(storage.name);
        }
        m_needsAnswers = !lacking.isEmpty();
        if (!m_isThorough && lacking.isEmpty())
            return;
        const QString role =
            aws::serviceRoleName(m_checkout.emitted().settings, m_runtime, aws::backupsPurpose);
        for (const cloud::BackupPolicy &policy : ask(cloud::backupPoliciesOf, role, knownIds())) {
            const model::ItemRef item{aws::storagesKind, policy.target.section(u'/', 1)};
            const model::Storage *declared = m_checkout.emitted().storage(item.name);
            if (lacking.removeAll(item.name) > 0)
                m_leftovers[item].parts.insert(part, policy.id);
            else if ((!declared || declared->type == m_builder.name) && servesOnlyOurs(policy, item.name))
                deleteStray(item, policy.id);
        }
    }

    // The plan creates those again that it needs. No instance can have mounted through them.
    void ofFileSystems()
    {
        bool hasSearched = m_isThorough;
        for (const auto &[name, state] : m_checkout.meta().storageState.asKeyValueRange()) {
            const model::ItemRef item{aws::storagesKind, name};
            const meta::ResourceRecord record = m_resources.find(item.kind, name);
            if (record.root != m_builder.name || state.state != "active"_L1 || record.retained ||
                state.facts.contains(u"adopted"_s) || !record.id.startsWith("fs-"_L1) ||
                !(m_isThorough || m_pending.find(item) || !record.unconfirmed.isEmpty()))
                continue;
            hasSearched = true;
            for (const cloud::TaggedPart &point : ask(cloud::accessPointsOf, record.id)) {
                if (isOwn(point))
                    deleteStray(item, point.id);
            }
            for (const cloud::MountTarget &target : ask(cloud::mountTargetsOf, record.id))
                deleteIfOwn(item, target);
        }
        if (hasSearched)
            deleteUnusedGroups(u"csis-efs-"_s);
    }

    /// What it has found and leaves to the user.
    const QStringList &remarks() const { return m_remarks; }
    /// The first request that AWS did not answer.
    const std::optional<Error> &problem() const { return m_problem; }

private:
    // An empty list if AWS does not answer.
    template<class Function, class... Arguments>
    std::invoke_result_t<Function, cloud::AwsClient, Arguments...>::value_type
    ask(Function function, const Arguments &...arguments)
    {
        const auto answer = client().and_then(
            [&](const cloud::AwsClient &one) { return std::invoke(function, one, arguments...); });
        if (!answer)
            noteProblem(answer.error());
        return answer.value_or(typename decltype(answer)::value_type());
    }

    // A policy leaves out the services that its project does not use.
    void noteProblem(const Error &error)
    {
        m_hasFailed = true;
        if (!m_problem && (m_needsAnswers || !error.code.startsWith("AccessDenied"_L1)))
            m_problem = error;
    }

    const Result<cloud::AwsClient> &client()
    {
        if (!m_client)
            m_client = m_checkout.clientOf(m_runtime);
        return *m_client;
    }

    const QSet<QString> &knownIds()
    {
        if (m_knownIds)
            return *m_knownIds;
        QSet<QString> &ids = m_knownIds.emplace();
        for (const auto &[kind, entries] : m_resources.record().map()) {
            for (const auto &[name, entry] : entries.map()) {
                for (const QString &id : m_resources.find(kind, name).parts)
                    ids.insert(id);
            }
        }
        for (const auto &backend : m_seen.backends) {
            const TofuState state =
                readTofuState(backend->lastState().value_or(QByteArray())).value_or(TofuState());
            for (const StateResource &resource : state.resources) {
                for (const StateInstance &one : resource.instances)
                    ids.insert(one.attributes["id"_L1].toString());
            }
        }
        for (const aws::Leftover &leftover : std::as_const(m_leftovers)) {
            ids.insert(leftover.securityGroup);
            for (const QString &id : leftover.parts)
                ids.insert(id);
            for (const auto &stray : leftover.strays)
                ids.insert(stray.second);
        }
        return ids;
    }

    bool isOwn(const cloud::TaggedPart &part) const
    {
        return aws::isOwn(m_checkout.emitted().settings, part.tags);
    }

    // The ID goes into the generated files, so it must not have a decrypted part.
    void deleteStray(const model::ItemRef &item, const QString &id)
    {
        if (!knownIds().contains(id) && lifecycle::isPublicValue(*m_checkout.tree().configuration, id))
            m_leftovers[{{}, m_builder.name}].strays.append({item, id});
    }

    // By name: the recorded ones, and the unrecorded ones that this run takes over or deletes.
    QMap<QString, QString> instanceIds() const
    {
        QMap<QString, QString> ids;
        for (const auto &[name, launch] : m_checkout.meta().launchParams.asKeyValueRange()) {
            const meta::ResourceRecord record = m_resources.find(aws::instancesKind, name);
            if (record.root == m_builder.name && !record.retained && !launch.ephemeral && launch.launched)
                ids.insert(name, record.id);
        }
        for (const model::Instance &instance : m_checkout.emitted().instances) {
            if (const QString id = m_leftovers.value(instance.ref()).id;
                instance.type == m_builder.name && !id.isEmpty())
                ids.insert(instance.name, id);
        }
        for (const auto &[item, id] : m_leftovers.value({{}, m_builder.name}).strays)
            ids.insert(ids.contains(item.name) ? id : item.name, id);
        ids.removeIf([](const auto &one) { return !one.value().startsWith("i-"_L1); });
        return ids;
    }

    bool isRecordedPart(const QString &name, const QString &id, const QString &part) const
    {
        const meta::ResourceRecord record = m_resources.find(aws::instancesKind, name);
        return record.id == id && record.parts.contains(part);
    }

    // The everyday policy cannot list schedules, so each takes a request.
    QMap<QString, QMap<QString, QString>> schedulesOf(const QMap<QString, QString> &ids)
    {
        struct Lookup
        {
            QString name;
            QString action;
            QString part;
            Result<QString> id = {};
        };
        std::vector<Lookup> lookups;
        for (const auto &[name, id] : ids.asKeyValueRange()) {
            const model::Instance *instance = m_checkout.emitted().instance(name);
            QStringList actions = instance && instance->schedule
                                      ? aws::scheduleActions(*instance->schedule).keys()
                                      : QStringList();
            const bool mayOrphan =
                m_isThorough || !instance || m_checkout.meta().pins.pendingReplacements.contains(name);
            if (mayOrphan)
                actions << u"start"_s << u"stop"_s;
            actions.removeDuplicates();
            for (const QString &action : std::as_const(actions)) {
                const QString part = uR"(aws_scheduler_schedule.this["%1"])"_s.arg(action);
                if (!isRecordedPart(name, id, part))
                    lookups.push_back({name, action, part});
            }
        }
        if (lookups.empty())
            return {};
        constexpr int parallelLookups = 8;
        QThreadPool pool;
        pool.setMaxThreadCount(parallelLookups);
        for (Lookup &lookup : lookups)
            pool.start([&lookup, &ids, signedIn = client()] {
                lookup.id = signedIn.and_then([&](const cloud::AwsClient &one) {
                    return cloud::findSchedule(one, ids[lookup.name], lookup.action);
                });
            });
        pool.waitForDone();
        QMap<QString, QMap<QString, QString>> parts;
        for (const Lookup &lookup : lookups) {
            if (!lookup.id)
                noteProblem(lookup.id.error());
            else if (!lookup.id->isEmpty())
                parts[lookup.name].insert(lookup.part, *lookup.id);
        }
        return parts;
    }

    // Their names are /csis/PROFILE/accounts/INSTANCE/PART and /csis/PROFILE/accounts/reconciler/LABEL/….
    void addParameters(const QMap<QString, QString> &ids, QMap<QString, QMap<QString, QString>> &parts,
                       bool isStateIncomplete)
    {
        QStringList profiles = aws::bootstrapNeeds(m_checkout.emitted(), m_runtime).instanceProfiles.keys();
        profiles.append(m_runtime.sessionInstanceProfile);
        profiles.removeAll(QString());
        profiles.removeDuplicates();
        const auto root = std::ranges::find(m_seen.emission.roots, m_builder.name, &lifecycle::Root::name);
        const QMap<QString, QString> declared =
            root == m_seen.emission.roots.end() || m_checkout.request.isShutdown ? QMap<QString, QString>()
                                                                                 : root->programParameters;
        const QString program = aws::publishedProgramName(
            aws::viewOf({.configuration = m_checkout.emitted(), .meta = m_checkout.meta()},
                        dynamic_cast<const model::TofuInstanceBuilder &>(m_builder), m_runtime),
            {});
        // A local state is not read here. Its only checkout knows of every unfinished apply.
        const bool isProgramInState = !isStateIncomplete && !ids.isEmpty() &&
                                      std::ranges::none_of(m_seen.backends, [this](const auto &one) {
                                          return one->root().name == m_builder.name;
                                      });
        std::map<QString, std::future<Result<QStringList>>> listings; // by prefix
        for (const QString &profile : std::as_const(profiles)) {
            const QString prefix = u"/csis/%1/accounts/"_s.arg(profile);
            listings.emplace(prefix, std::async(std::launch::async, [prefix, signedIn = client()] {
                                 return signedIn.and_then([&](const cloud::AwsClient &one) {
                                     return cloud::parametersBelow(one, prefix);
                                 });
                             }));
        }
        for (auto &[prefix, listing] : listings) {
            for (const QString &parameter : ask([&](const cloud::AwsClient &) { return listing.get(); })) {
                const QString path = parameter.sliced(prefix.size());
                const QString name = ids.key(path.section(u'/', 0, 0));
                const QString part =
                    uR"(aws_ssm_parameter.accounts["%1"])"_s.arg(path.section(u'/', 1).toInt());
                if (knownIds().contains(parameter) || (isProgramInState && path.startsWith(program + u'/')))
                    continue;
                if (const QString address = declared.key(parameter); !address.isEmpty())
                    m_leftovers[{{}, m_builder.name}].parts.insert(address, parameter);
                else if (path.startsWith(program + u'/'))
                    deleteStray({{}, m_builder.name}, parameter);
                else if (!name.isEmpty() && !isRecordedPart(name, ids[name], part))
                    parts[name].insert(part, parameter);
            }
        }
    }

    void importOrDelete(const QString &name, const QString &id, const QMap<QString, QString> &found)
    {
        const model::ItemRef item{aws::instancesKind, name};
        const model::Instance *instance = m_checkout.emitted().instance(name);
        const bool isTakenOver = m_leftovers.value(item).id == id;
        QStringList kept;
        if (instance) {
            const aws::Scope scope{.configuration = m_checkout.emitted().forEmission(),
                                   .meta = m_checkout.meta()};
            const aws::InstanceView view = aws::viewOf(scope, *scope.configuration.instance(name), m_runtime);
            if (isTakenOver || view.isKept())
                kept = aws::keptParts(scope, view, {.id = id, .parts = found}).keys();
        }
        for (const auto &[part, partId] : found.asKeyValueRange()) {
            if (kept.contains(part))
                m_leftovers[item].parts.insert(
                    part,
                    lifecycle::isPublicValue(*m_checkout.tree().configuration, partId) ? partId : QString());
            else
                deleteStray(item, partId);
        }
    }

    // Both are named after their instance, and can exist before it does. One that an instance of another root
    // module uses stays.
    void findSshParts(const QMap<QString, QString> &ids)
    {
        const auto isLeft = [this](const cloud::TaggedPart &part) {
            return part.tags.contains(aws::sshTag) && isOwn(part) && !knownIds().contains(part.id);
        };
        const auto adopts = [&](const cloud::TaggedPart &part, const QString &address) {
            const model::Instance *instance = m_checkout.emitted().instance(part.tags.value(u"Name"_s));
            if (!instance || instance->type != m_builder.name || instance->sshFrom.isEmpty() ||
                m_checkout.request.isShutdown || !ids.contains(instance->name) ||
                m_resources.find(instance->kind, instance->name).parts.contains(address) ||
                m_leftovers.value(instance->ref()).parts.contains(address))
                return false;
            m_leftovers[instance->ref()].parts.insert(address, part.id);
            m_knownIds->insert(part.id);
            return true;
        };
        for (const cloud::TaggedPart &group : ask(cloud::groupsNamed, QString(aws::sshGroupPrefix))) {
            if (isLeft(group))
                adopts(group, aws::sshGroupPart);
        }
        for (const cloud::ElasticAddress &address : ask(cloud::elasticAddresses)) {
            if (isLeft(address) && (address.association.isEmpty() || !ids.key(address.instance).isEmpty()) &&
                !adopts(address, aws::sshAddressPart))
                deleteStray({{}, m_builder.name}, address.id);
        }
    }

    // No record has its ID, but the instances are in it.
    void findSharedGroup(const QMap<QString, QString> &ids)
    {
        m_needsAnswers = true;
        for (const live::Element &listed : ask(cloud::describeInstances, cloud::QueryParameters())) {
            for (const live::Element &group : listed["groupSet"_L1].children) {
                if (!ids.key(listed["instanceId"_L1].text).isEmpty() &&
                    group["groupName"_L1].text.startsWith("csis-instances-"_L1))
                    m_leftovers[{{}, m_builder.name}].parts.insert(u"aws_security_group.csis_instances"_s,
                                                                   group["groupId"_L1].text);
            }
        }
    }

    // The provider takes over an attachment that is declared. Any other may be mounted, and only a recorded
    // mount can be unmounted.
    void findAttachments(const QMap<QString, QString> &ids)
    {
        for (const live::Element &listed : ask(cloud::describeInstances, cloud::QueryParameters())) {
            const model::Instance *instance =
                m_checkout.emitted().instance(ids.key(listed["instanceId"_L1].text));
            if (!instance)
                continue;
            for (const model::Storage &storage : m_checkout.emitted().storages) {
                const QString volume = m_resources.find(storage.kind, storage.name).id;
                const auto isThatVolume = [&](const live::Element &device) {
                    return device["ebs"_L1]["volumeId"_L1].text == volume;
                };
                if (volume.startsWith("vol-"_L1) &&
                    std::ranges::any_of(listed["blockDeviceMapping"_L1].children, isThatVolume) &&
                    !std::ranges::contains(instance->storages, storage.name,
                                           &model::StorageMapping::storage) &&
                    m_resources.find(instance->kind, instance->name).parts.values().filter(volume).isEmpty())
                    m_remarks.append(
                        tr("An unfinished apply left storage '%1' attached to instance '%2'. To detach "
                           "it safely, add it to that instance's `storages`, apply, and remove it again.")
                            .arg(storage.name, instance->name));
            }
        }
    }

    // A retained volume keeps its policy, and so does one that another checkout has created.
    bool servesOnlyOurs(const cloud::BackupPolicy &policy, const QString &storage)
    {
        const meta::ResourceRecord record = m_resources.find(aws::storagesKind, storage);
        const QList<live::Resource> volumes = ask(&cloud::AwsClient::volumesNamed, QString());
        return !m_hasFailed && std::ranges::all_of(volumes, [&](const live::Resource &volume) {
            return volume.tags.value(u"csis_backup"_s) != policy.target ||
                   (volume.id == record.id && record.root == m_builder.name && !record.retained) ||
                   isDiscarded(volume.id);
        });
    }

    bool isDiscarded(const QString &volume) const
    {
        return std::ranges::any_of(m_leftovers.value({{}, m_builder.name}).strays,
                                   [&](const auto &stray) { return stray.second == volume; });
    }

    // A mount target has no tags, but ours have nothing but a security group of the project.
    void deleteIfOwn(const model::ItemRef &item, const cloud::MountTarget &target)
    {
        if (knownIds().contains(target.id))
            return;
        const QStringList groups = ask(cloud::groupsOfMountTarget, target.id);
        if (groups.size() != 1 ||
            std::ranges::none_of(ask(cloud::groupsNamed, u"csis-efs-"_s), [&](const cloud::TaggedPart &one) {
                return one.id == groups.first() && isOwn(one);
            }))
            return;
        deleteStray(item, target.id);
        m_leavingInterfaces.append(target.networkInterface);
    }

    void deleteUnusedGroups(const QString &prefix)
    {
        for (const cloud::TaggedPart &group : ask(cloud::groupsNamed, prefix)) {
            if (!isOwn(group) || knownIds().contains(group.id))
                continue;
            const QStringList users = ask(cloud::usersOfGroup, group.id);
            if (!m_hasFailed && std::ranges::all_of(users, [this](const QString &one) {
                    return m_leavingInterfaces.contains(one);
                }))
                deleteStray({{}, m_builder.name}, group.id);
        }
    }

    const Checkout &m_checkout;
    const Observation &m_seen;
    QMap<model::ItemRef, aws::Leftover> &m_leftovers;
    const model::Builder &m_builder;
    const model::AwsRuntime &m_runtime;
    const pending::PendingChanges &m_pending;
    meta::Resources m_resources;
    bool m_isThorough;
    bool m_needsAnswers = false;
    bool m_hasFailed = false; ///< then an empty list proves nothing
    std::optional<Error> m_problem;
    std::optional<Result<cloud::AwsClient>> m_client;
    std::optional<QSet<QString>> m_knownIds;
    QStringList m_leavingInterfaces;
    QStringList m_remarks;
};

// Stateless mode finds such parts by itself.
const model::AwsRuntime *searchedRuntime(const Checkout &checkout, const Observation &seen,
                                         const model::Builder &builder, const QString &kind)
{
    const model::AwsRuntime *runtime = aws::runtimeOf(checkout.emitted(), builder);
    if (!runtime || !checkout.request.covers({kind, {}}) || seen.accounts.value(runtime->name).isEmpty())
        return nullptr;
    const terraform::Binding binding = terraform::bindWorkspace(checkout.emitted(), builder, runtime);
    const bool isUsed = std::ranges::contains(seen.emission.roots, builder.name, &lifecycle::Root::name) ||
                        meta::appliedRoots(checkout.meta()).contains(builder.name);
    return isUsed && !dynamic_cast<const model::StatelessBackend *>(binding.backend) ? runtime : nullptr;
}

} // namespace

QList<events::Note> findLeftParts(const Checkout &checkout, const Observation &seen,
                                  lifecycle::RunOptions &options, bool hasLeftAddress)
{
    const pending::PendingChanges pending =
        pending::pendingChanges(checkout.emitted(), checkout.meta(), {&options});
    QList<events::Note> notes;
    const auto search = [&](const model::Builder &builder, const QString &kind,
                            void (PartSearch::*findParts)()) {
        const model::AwsRuntime *runtime = searchedRuntime(checkout, seen, builder, kind);
        if (!runtime)
            return;
        PartSearch parts(checkout, seen, options.leftovers, builder, *runtime, pending);
        if (hasLeftAddress && kind == aws::instancesKind)
            parts.lookEverywhere();
        process::aside([&] {
            (parts.*findParts)();
            return true;
        });
        for (const QString &remark : parts.remarks())
            notes.append(events::makeNote(Notice::Unrecorded, remark));
        if (parts.problem() && !checkout.session.stopped())
            notes.append(events::makeNote(
                Notice::LeftoversUnchecked,
                tr("It was not checked whether an interrupted apply has left resources behind: %1")
                    .arg(parts.problem()->message),
                {.arguments = {{u"cause"_s, parts.problem()->message}}}));
    };
    for (const aws::StorageOwner &owner : aws::storageOwners(checkout.emitted())) {
        if (const QString type = owner.builder->traits().capability; type != "s3"_L1)
            search(*owner.builder, aws::storagesKind,
                   type == "ebs"_L1 ? &PartSearch::ofVolumes : &PartSearch::ofFileSystems);
    }
    for (const aws::InstanceOwner &owner : aws::instanceOwners(checkout.emitted()))
        search(*owner.builder, aws::instancesKind, &PartSearch::ofInstances);
    return notes;
}

} // namespace csis::runs
