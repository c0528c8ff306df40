// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/shutdown.h"

#include "core/aws/projecttag.h"
#include "core/base/remedies.h"
#include "core/config/runtimes.h"
#include "core/gate/datalesstypes.h"
#include "workers/bake/builddisposer.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapresources.h"
#include "workers/cloud/resourceactions.h"
#include "workers/files/system.h"
#include "workers/pipeline/bootstrap.h"
#include "workers/pipeline/projectrun.h"
#include "workers/pipeline/speculativeproject.h"
#include "workers/process/aside.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/team/sharedbackend.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QStringList stateKeysIn(const LoadedTree &tree, const QString &bucket)
{
    const QString prefix = u"s3://%1/"_s.arg(bucket);
    const auto &opened = tree.configuration->opened;
    QStringList keys;
    for (const auto &backend : SharedBackend::ofProject(tree, {})) {
        const QString location = opened ? opened->clear(backend->root().location) : backend->root().location;
        if (!location.startsWith(prefix))
            continue;
        const QString stem = location.sliced(prefix.size()).section(u'.', 0, -2);
        for (const QString &state : {u".tfstate"_s, u"_csis_lease.tfstate"_s})
            keys << stem + state << stem + state + u".tflock"_s;
    }
    return keys;
}

} // namespace

Result<void> Shutdown::run()
{
    const bool removesBootstrap = m_request.tree.target == Target::Cloud && !m_request.keepsBootstrap;
    if (removesBootstrap)
        m_channels.console.say(
            m_request.deletesState
                ? tr("This also removes what `bootstrap` created, including the state bucket and the states "
                     "in it.")
                : tr("This also removes what `bootstrap` created. States and snapshots are kept."));
    Result<void> status = load().and_then([this] { return deleteResources(); });
    if (status && !m_request.planOnly)
        status = load();
    if (!status || m_request.planOnly)
        return status;
    status = deleteImages();
    for (const model::AwsRuntime *runtime : config::awsRuntimes(*m_tree.configuration)) {
        if (!removesBootstrap || !runtime->networking)
            continue;
        const auto remove = [&] { return removeBootstrap(*runtime); };
        status = status.and_then(remove);
        if (m_request.deletesState)
            status =
                status.and_then([&] { return process::aside([&] { return emptyStateBuckets(*runtime); }); })
                    .and_then(remove);
    }
    Remains &remains = m_remains.emplace(process::aside([this] {
        AwsView view(m_tree);
        return findRemains(view);
    }));
    for (cost::ItemCost &item : remains.estimate.items) {
        item.item.name = conceal(item.item.name);
        item.title = conceal(item.title);
    }
    for (QString &problem : remains.problems)
        problem = conceal(problem);
    return status.transform_error([this](const Error &error) {
        const auto hide = [this](const QString &text) { return conceal(text); };
        return Error{error.id, hide(error.message), {}, concealedAdvice(error.advice, hide)};
    });
}

void Shutdown::stop()
{
    m_stop.request_stop();
    if (m_stopStep)
        m_stopStep();
}

QString Shutdown::conceal(const QString &text) const
{
    return m_tree.configuration && m_tree.configuration->opened ? m_tree.configuration->opened->conceal(text)
                                                                : text;
}

Result<void> Shutdown::take(const CommandAnswer &answer) const
{
    for (const QString &line : answer.out)
        m_channels.console.say(conceal(line));
    if (answer.exit != 0)
        return failure(u"destroy.failed"_s, answer.err.join(u'\n'));
    return m_stop.stop_requested() ? failure(u"run.stopped"_s, tr("stopped")) : Result<void>();
}

Result<void> Shutdown::load()
{
    const Result<LoadedTree> tree = loadTree(m_request.tree, files::SystemClock().now());
    return take(loadFailure(tree).value_or(CommandAnswer())).transform([&] { m_tree = *tree; });
}

Result<void> Shutdown::deleteResources()
{
    const Clock::Instant started = files::SystemClock().now();
    RunRequest request;
    request.root = m_request.tree.root;
    request.overlays = m_request.tree.overlays;
    request.target = m_request.tree.target;
    request.lifecycles = {lifecycle::Lifecycle::Storage, lifecycle::Lifecycle::InstanceImage};
    request.mode = m_request.planOnly ? events::RunMode::Speculate : events::RunMode::Apply;
    request.lockTimeoutSeconds = m_request.lockTimeoutSeconds;
    request.asksForNames = m_request.asks && !m_request.planOnly;
    request.isShutdown = true;
    request.discarded = m_request.discarded;
    request.releasedLocks = m_request.releasedLocks;
    // The user confirms the list of what is deployed now, whoever applied it.
    request.sync = true;
    request.allowedChanges = m_request.allowedChanges;
    for (const QString &address : {u"module"_s, u"aws_security_group"_s, QString(gate::publishedProgram)})
        request.allowedChanges.append({address, gate::overwriteRule, u"the project is shut down"_s});
    SpeculativeProject copy;
    const Result<LoadedTree> tree =
        m_request.planOnly ? copy.open(request, m_tree, started, m_stop.get_token()) : m_tree;
    if (!tree)
        return std::unexpected(tree.error());
    ProjectRun run(request, *tree, started, m_channels);
    m_stopStep = [&run] { run.stop(); };
    const auto forget = qScopeGuard([this] { m_stopStep = {}; });
    if (run.run() != 0)
        return failure(u"destroy.failed"_s, conceal(run.error()));
    if (m_request.planOnly)
        return {};
    QStringList left;
    for (const model::ItemRef &item :
         lifecycle::deployedItems(readRecords(request.root, m_tree.configuration, request.target).state))
        left.append(lifecycle::describeItem(item));
    if (left.isEmpty())
        return {};
    return failure(
        u"destroy.failed"_s,
        tr("Not deleted: %1. Check that `apply_storage` and `apply_instances` allow their builders.")
            .arg(left.join(u", "_s)));
}

Result<void> Shutdown::deleteImages()
{
    if (std::ranges::all_of(m_tree.meta.lineage, [](const meta::BuildRecord &build) {
            return build.raw[u"external"_s].boolean();
        }))
        return {};
    return take(process::aside([this] {
        return disposeImages(m_request.tree, {.all = true}, false, QProcessEnvironment::systemEnvironment());
    }));
}

Result<void> Shutdown::removeBootstrap(const model::AwsRuntime &runtime)
{
    Events events;
    RunRequest request{events::RunSettings::planOrApply(false, false)};
    request.onlyRuntime = runtime.name;
    request.allowedChanges = m_request.allowedChanges;
    m_channels.console.say(tr("Removing what bootstrap created for runtime '%1'…").arg(runtime.name));
    return take(runBootstrap(m_request.tree, {.removes = true, .isShutdown = true}, request,
                             {events, m_channels.console}, m_stopStep));
}

Result<void> Shutdown::emptyStateBuckets(const model::AwsRuntime &runtime) const
{
    const config::Configuration &configuration = *m_tree.configuration;
    const QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    const Result<QString> account =
        verifyAccount(m_tree, runtime, rootsOf(configuration, runtime), environment);
    const auto client =
        account.and_then([&](const QString &) { return cloud::clientOf(runtime, environment); });
    if (!client)
        return std::unexpected(client.error());
    for (const QString &bucket : aws::bootstrapNeeds(configuration, runtime).stateBuckets) {
        const Result<QString> other = cloud::otherKeyIn(*client, bucket, stateKeysIn(m_tree, bucket));
        if (!other && other.error().code == "NoSuchBucket"_L1)
            continue;
        const auto tags = other.and_then([&](const QString &) { return cloud::bucketTags(*client, bucket); });
        if (!tags)
            return std::unexpected(tags.error());
        const QString keepIt = byReader(u' ' + tr("Leave out --delete-state."));
        if (!aws::isOwn(configuration.settings, *tags) || !tags->contains(aws::bootstrapTag))
            return failure(
                u"destroy.state"_s,
                tr("The state bucket %1 is kept, because this project did not create it.").arg(bucket) +
                    keepIt);
        if (!other->isEmpty())
            return failure(u"destroy.state"_s,
                           tr("The state bucket %1 is kept, because it also holds %2.").arg(bucket, *other) +
                               keepIt);
        if (Result<void> emptied = take({}).and_then(
                [&] { return cloud::emptyBucket(*client, bucket, *account, [](const QString &) {}); });
            !emptied)
            return emptied;
    }
    return {};
}

} // namespace csis::runs
