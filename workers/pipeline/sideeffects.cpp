// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/sideeffects.h"

#include "core/aws/addresses.h"
#include "core/aws/leftover.h"
#include "core/aws/place.h"
#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/events/codec.h"
#include "core/gate/record.h"
#include "core/lifecycle/intent.h"
#include "core/meta/resources.h"
#include "core/operations/sideeffects.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/instancechanges.h"
#include "workers/cloud/launchsources.h"
#include "workers/cloud/leftoverparts.h"
#include "workers/cloud/powerchange.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/instances/accessgranter.h"
#include "workers/instances/instanceupdater.h"
#include "workers/instances/zonemove.h"
#include "workers/pipeline/applycheck.h"
#include "workers/pipeline/plansnapshots.h"
#include "workers/process/command.h"
#include "workers/providers/reuse.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using terraform::EffectKind;

class SideEffectRunner
{
public:
    SideEffectRunner(const SideEffectRequest &request, LoadedTree &tree, const model::AwsRuntime &runtime,
                     QProcessEnvironment environment, cloud::Progress progress)
        : m_request(request), m_tree(tree), m_runtime(runtime), m_environment(std::move(environment)),
          m_progress(std::move(progress)), m_planDigest(sha256Hex(contentsOf(u"tfplan"_s))),
          m_item(request.items.value(0))
    {
    }

    Result<void> run()
    {
        if (const auto reason = gate::notJudged(contentsOf(u"tfplan.gate.json"_s), m_planDigest))
            return failure(u"side-effect.ungated"_s, *reason);
        const bool lists = m_request.action == "list"_L1;
        QList<terraform::EffectStep> steps;
        for (const QString &step : lists ? m_request.items : QStringList{m_request.action + u':' + m_item}) {
            const auto &names = terraform::effectNames;
            const auto name = std::find(names.begin(), names.end(), step.section(u':', 0, 0));
            if (name == names.end())
                return unknown(step);
            steps.append({EffectKind(name - names.begin()), step.section(u':', 1)});
        }
        return lists ? list(steps) : perform(steps.first());
    }

private:
    static std::unexpected<Error> unknown(const QString &step)
    {
        return failure(u"side-effect.unknown"_s,
                       tr("Unknown side effect '%1'. Generate the runner script again.").arg(step));
    }

    Result<void> list(const QList<terraform::EffectStep> &steps) const
    {
        constexpr int showTimeoutMs = 600000;
        QFile::remove(sideEffectsFile);
        QFile::remove(PlanSnapshots::file);
        const process::Command show{
            m_request.tool, {u"show"_s, u"-json"_s, u"tfplan"_s}, QDir::currentPath()};
        const Result<QByteArray> json =
            m_request.planJson.isEmpty()
                ? providers::ProviderReuse().output(show, showTimeoutMs, u"gate.show"_s)
                : contentsOf(m_request.planJson);
        const auto plan = json.and_then([](const QByteArray &text) { return gate::readDetailedPlan(text); });
        if (!plan)
            return std::unexpected(plan.error());
        auto effects =
            operations::resolveSideEffects(steps, *plan, *m_tree.configuration, m_tree.meta,
                                           {[this](const QString &name) { return snapshotsNamed(name); },
                                            [this](const QString &ami) { return canLaunch(ami); }});
        if (effects &&
            std::ranges::contains(steps, EffectKind::UpdateInstances, &terraform::EffectStep::kind))
            effects =
                updater().list(*plan).transform([&](const auto &updates) { return *effects + updates; });
        if (effects && std::ranges::contains(steps, EffectKind::GrantAccess, &terraform::EffectStep::kind))
            effects = granter().list(*plan).transform([&](const auto &grants) { return *effects + grants; });
        if (!effects)
            return std::unexpected(effects.error());
        if (std::ranges::contains(*effects, EffectKind::Detach, &events::SideEffect::kind)) {
            if (Result<void> unused = cloud::clientOf(m_runtime, m_environment)
                                          .and_then([this](const cloud::AwsClient &client) {
                                              return requireUnusedSinceMove(client, m_tree, m_request.root);
                                          });
                !unused)
                return unused;
        }
        QJsonArray entries;
        for (const events::SideEffect &effect : *effects) {
            entries.append(events::toJson(effect));
            m_progress(tr("Side effect: %1").arg(effect.text));
        }
        const QJsonObject file{{u"sha256"_s, m_planDigest}, {u"effects"_s, entries}};
        return files::replaceFile(QDir::current().filePath(sideEffectsFile), QJsonDocument(file).toJson(),
                                  {.mode = 0600});
    }

    InstanceUpdater updater() const { return {m_tree, m_request.root, m_environment, m_progress}; }

    AccessGranter granter() const { return {m_tree, m_request.root, m_environment, m_progress}; }

    Result<QStringList> snapshotsNamed(const QString &name) const
    {
        const auto found =
            cloud::clientOf(m_runtime, m_environment).and_then([&](const cloud::AwsClient &client) {
                return client.snapshotsNamed(name);
            });
        if (!found)
            return std::unexpected(found.error());
        QStringList ids;
        for (const live::Resource &snapshot : *found) {
            if (!aws::isForeign(m_tree.configuration->settings, snapshot.tags))
                ids.append(snapshot.id);
        }
        if (ids.size() > 1 && !name.isEmpty())
            m_progress(
                tr("Several snapshots are named %1 (%2). A restore uses the newest, and none is deleted.")
                    .arg(name, ids.join(u", "_s)));
        return ids;
    }

    Result<bool> canLaunch(const QString &ami) const
    {
        if (ami.isEmpty()) {
            m_progress(tr(
                "warning: the AMI of a replacement is known only during the apply, so it was not checked"));
            return true;
        }
        return cloud::clientOf(m_runtime, m_environment).and_then([&](const cloud::AwsClient &client) {
            return cloud::isAmiAvailable(client, ami);
        });
    }

    Result<void> perform(const terraform::EffectStep &step)
    {
        const QJsonDocument listed = QJsonDocument::fromJson(contentsOf(sideEffectsFile));
        if (listed["sha256"_L1].toString() != m_planDigest)
            return failure(
                u"side-effect.unlisted"_s,
                tr("No side effects were listed for this plan. Start the runner script from the beginning."));
        QList<events::SideEffect> effects = m_listed = events::sideEffectsFrom(listed["effects"_L1]);
        effects.removeIf([&](const events::SideEffect &effect) { return effect.step != step.step(); });
        if (effects.isEmpty()) {
            // That step only deletes an archive. The plan itself restores the volume.
            if (step.kind != EffectKind::Restore)
                m_progress(tr("This plan does not need '%1' for %2.").arg(m_request.action, m_item));
            return {};
        }
        const bool updatesInstances = step.kind == EffectKind::UpdateInstances;
        const ApplyCheckAnswer check = applyCheck({m_request.lifecycle,
                                                   m_request.tree.root,
                                                   m_request.root,
                                                   {m_runtime.name},
                                                   m_request.tree.overlays,
                                                   m_request.applyRuntime,
                                                   updatesInstances || step.kind == EffectKind::Restore ||
                                                       step.kind == EffectKind::GrantAccess ||
                                                       step.kind == EffectKind::AssignAddresses});
        if (!check.allowed)
            return failure(u"side-effect.ungated"_s, check.text);
        const Result<QString> account = verifyAccount(m_tree, m_runtime, {m_request.root}, m_environment);
        const Result<cloud::AwsClient> client =
            account.and_then([this](const QString &) { return cloud::clientOf(m_runtime, m_environment); });
        if (!client)
            return std::unexpected(client.error());
        if (step.kind == EffectKind::GrantAccess)
            return granter().perform(effects);
        if (updatesInstances) {
            QMap<QString, QString> instances;
            for (const events::SideEffect &effect : std::as_const(effects))
                instances.insert(effect.item.name, effect.id);
            return updater().perform(*client, instances);
        }
        for (const events::SideEffect &effect : std::as_const(effects)) {
            m_item = effect.item.name;
            m_progress(effect.text);
            if (Result<void> done = act(*client, step.kind, effect, *account); !done)
                return done;
        }
        return {};
    }

    Result<void> act(const cloud::AwsClient &client, EffectKind kind, const events::SideEffect &effect,
                     const QString &account)
    {
        using enum EffectKind;
        const QString &id = effect.id;
        switch (kind) {
        case CheckDetached:
            return checkDetached(client, id);
        case Detach: {
            const QString holder = m_request.lifecycle == "storage"_L1
                                       ? lifecycle::instancesMounting(m_tree.meta, m_item).value(0)
                                       : m_item;
            return requireUnusedSinceMove(client, m_tree, m_request.root).and_then([&] {
                return cloud::detachVolume(client, id, meta::instanceId(m_tree.meta, holder), m_progress);
            });
        }
        case Stop:
            return stop(client, id);
        case Empty:
            return cloud::emptyBucket(client, id, account, m_progress);
        case Snapshot:
        case FinalSnapshot:
        case RootSnapshot:
            return snapshots(client).take(effect, m_listed);
        case DeleteLeftover:
            return deleteLeftover(client, effect);
        case Restore:
            return cloud::requireRestored(client, id).and_then([&] {
                return act(client, DeleteSnapshot, effect, account);
            });
        case DeleteSnapshot:
            return cloud::deleteSnapshot(client, id).and_then([&] {
                return snapshots(client).record(m_item, {});
            });
        case SecureSsh:
            return updater().secureSsh(client, m_item, id);
        case SetTypes:
            if (const model::Instance *instance = m_tree.configuration->instance(m_item))
                return cloud::setInstanceType(client, id,
                                              aws::machineTypeOf(*m_tree.configuration, *instance));
            break;
        case ReleaseAddresses:
        case AssignAddresses:
            return cloud::setPublicAddress(client, id, kind == AssignAddresses);
        default:
            break;
        }
        return unknown(m_request.action);
    }

    // EC2 knows whether a volume is attached. For a file system, only meta-state knows the clients.
    Result<void> checkDetached(const cloud::AwsClient &client, const QString &id) const
    {
        if (id.startsWith("vol-"_L1))
            return cloud::requireDetached(client, id);
        const QStringList instances = lifecycle::instancesMounting(m_tree.meta, m_item);
        if (instances.isEmpty())
            return {};
        return failure(u"volume.attached"_s,
                       tr("Storage '%1' is still mounted on %2. Apply instance-image first.")
                           .arg(m_item, instances.join(u", "_s)));
    }

    // The user has named an instance or a volume by its ID. The other parts hold no data.
    Result<void> deleteLeftover(const cloud::AwsClient &client, const events::SideEffect &effect)
    {
        const QString &id = effect.id;
        Result<QString> volume = QString();
        if (aws::leftoverKindOf(id) == aws::LeftoverKind::Instance)
            volume = cloud::stopInstances(client, {id}, m_progress).and_then([&] {
                return cloud::rootVolumeOf(client, id);
            });
        else if (aws::leftoverKindOf(id) == aws::LeftoverKind::Volume)
            volume = cloud::requireDetached(client, id).transform([&] { return id; });
        return volume
            .and_then([&](const QString &data) {
                return data.isEmpty() ? Result<void>() : snapshots(client).takeUnrecorded(effect.item, data);
            })
            .and_then([&] { return cloud::deleteLeftover(client, id); });
    }

    // Each instance has a step of its own, but the first stops all of them.
    Result<void> stop(const cloud::AwsClient &client, const QString &id) const
    {
        QStringList ids{id};
        for (const events::SideEffect &effect : m_listed) {
            if (effect.kind == EffectKind::Stop && effect.id != id)
                ids.append(effect.id);
        }
        const auto first = std::ranges::find(m_listed, EffectKind::Stop, &events::SideEffect::kind);
        return cloud::stopInstances(client, first->id == id ? ids : QStringList{id}, m_progress);
    }

    PlanSnapshots snapshots(const cloud::AwsClient &client) const
    {
        return {m_tree, m_runtime, client, m_progress};
    }

    const SideEffectRequest &m_request;
    LoadedTree &m_tree;
    const model::AwsRuntime &m_runtime;
    QProcessEnvironment m_environment;
    cloud::Progress m_progress;
    QString m_planDigest;
    QString m_item;
    QList<events::SideEffect> m_listed;
};

} // namespace

Result<void> runSideEffect(const SideEffectRequest &request, const cloud::Progress &progress)
{
    Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return failure(u"side-effect.project"_s, failed->err.join(u'\n'));
    const config::ConfigurationPtr configuration = configurationForTarget(*tree);
    const model::Builder *builder = configuration->builder(
        request.lifecycle == "storage"_L1 ? config::BuilderClass::Storage : config::BuilderClass::Instance,
        request.root);
    const model::AwsRuntime *runtime = builder ? aws::runtimeOf(*configuration, *builder) : nullptr;
    if (!runtime)
        return failure(u"side-effect.root"_s,
                       tr("The project has no AWS builder named '%1'. Generate the runner script again.")
                           .arg(request.root));
    const Result<QProcessEnvironment> environment =
        environmentForTarget(*tree, QProcessEnvironment::systemEnvironment());
    if (!environment)
        return std::unexpected(environment.error());
    const auto conceal = [&](const QString &text) {
        return configuration->opened ? configuration->opened->conceal(text) : text;
    };
    return SideEffectRunner(request, *tree, *runtime, *environment,
                            [&](const QString &line) { progress(conceal(line)); })
        .run()
        .transform_error([&](const Error &error) {
            return Error{error.id, conceal(error.message), {}, concealedAdvice(adviceOf(error), conceal)};
        });
}

} // namespace csis::runs
