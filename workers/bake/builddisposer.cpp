// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/bake/builddisposer.h"

#include "core/base/names.h"
#include "core/base/remedies.h"
#include "core/operations/releaseplan.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/lookups.h"
#include "workers/files/system.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/team/metastatesync.h"
#include "workers/team/sharedbackend.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

Result<bool> isShared(const cloud::AwsClient &client, const QString &image)
{
    return cloud::describe(client, u"DescribeImageAttribute"_s, "launchPermission"_L1,
                           {{u"ImageId"_s, image}, {u"Attribute"_s, u"launchPermission"_s}})
        .transform([](const QList<live::Element> &permissions) { return !permissions.isEmpty(); });
}

// Every version counts, because an Auto Scaling group or a fleet can use any of them.
Result<QMap<QString, QString>> launchTemplatesByImage(const cloud::AwsClient &client)
{
    const auto templates = cloud::describe(client, u"DescribeLaunchTemplates"_s, "launchTemplates"_L1, {});
    if (!templates)
        return std::unexpected(templates.error());
    QMap<QString, QString> byImage;
    for (const live::Element &one : *templates) {
        const auto versions =
            cloud::describe(client, u"DescribeLaunchTemplateVersions"_s, "launchTemplateVersionSet"_L1,
                            {{u"LaunchTemplateId"_s, one["launchTemplateId"_L1].text}});
        if (!versions)
            return std::unexpected(versions.error());
        for (const live::Element &version : *versions)
            byImage.insert(version["launchTemplateData"_L1]["imageId"_L1].text,
                           one["launchTemplateName"_L1].text);
    }
    return byImage;
}

} // namespace

Result<cloud::AwsClient> imageClient(const LoadedTree &tree, const QString &runtime,
                                     const QProcessEnvironment &environment)
{
    const auto *declared =
        tree.configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime);
    if (!declared)
        return failure(u"runtime.unknown"_s, tr("its runtime is not declared in this project"));
    // An AMI is deregistered while meta-state is locked, and nobody waits for that longer than a minute.
    Result<cloud::AwsClient> client = cloud::clientOf(*declared, environment, {.timeoutMs = 12000});
    if (!client || tree.target != Target::Cloud)
        return client;
    const Result<live::CallerIdentity> caller = client->callerIdentity();
    if (!caller)
        return std::unexpected(caller.error());
    if (!declared->accountId.isEmpty() && caller->account != declared->accountId)
        return failure(u"aws.account"_s, tr("runtime '%1' declares account %2, but its credentials belong to "
                                            "account %3; sign in to the declared account")
                                             .arg(runtime, declared->accountId, caller->account));
    return client;
}

QString buildLabel(const operations::Disposable &build)
{
    return u"%1 (%2@%3)"_s.arg(build.build, build.series, build.runtime);
}

BuildDisposer::BuildDisposer(LoadedTree tree, QProcessEnvironment environment)
    : m_tree(std::move(tree)), m_environment(std::move(environment))
{
}

Result<void> BuildDisposer::survey(const operations::Disposable &build, const std::stop_token &stop)
{
    if (!m_accounts.contains(build.runtime)) {
        const auto client = imageClient(m_tree, build.runtime, m_environment);
        const auto images =
            client.and_then([&](const cloud::AwsClient &aws) { return aws.stoppedBy(stop).ownImages(); });
        const auto machines =
            images.and_then([&](const auto &) { return client->stoppedBy(stop).machinesNamed({}); });
        const auto templates =
            machines.and_then([&](const auto &) { return launchTemplatesByImage(*client); });
        if (!templates)
            return std::unexpected(templates.error());
        m_accounts.emplace(build.runtime, Account{*client, {*images, *machines, {}, *templates}});
    }
    if (!image(build))
        return {};
    Account &account = m_accounts.at(build.runtime);
    return isShared(account.client, build.build).transform([&](bool shared) {
        if (shared)
            account.users.shared.append(build.build);
    });
}

Result<operations::BuildUses> BuildDisposer::readBackends(const std::stop_token &stop) const
{
    const auto unreadable = [](const QString &builder, const QString &cause) {
        return failure(u"dispose.unchecked"_s,
                       tr("dispose: nothing is deleted, because the backend of %1 cannot be read: %2")
                           .arg(builder, cause));
    };
    operations::BuildUses uses;
    for (const auto &backend : SharedBackend::ofProject(m_tree, {m_environment, {}, 0})) {
        const QString builder = backend->root().name;
        if (backend->root().lifecycle != "instance-image"_L1)
            continue;
        if (hasBackendErrors(m_tree))
            return unreadable(builder,
                              tr("its settings are invalid; run `%1`").arg(mention(Remedies::validate())));
        const Result<lifecycle::BackendView> view = backend->read(stop);
        if (!view)
            return unreadable(builder, view.error().message);
        if (view->records)
            uses.insert(operations::usesInBackend(view->records->files, builder));
    }
    return uses;
}

Result<operations::DisposalPlan> BuildDisposer::plan(const operations::Disposal &disposal,
                                                     const QStringList &untagged, const std::stop_token &stop)
{
    m_accounts.clear();
    auto candidates = operations::planDisposal(*m_tree.configuration, m_tree.meta, disposal);
    if (!candidates || candidates->builds.isEmpty())
        return candidates;
    for (const operations::Disposable &build : std::as_const(candidates->builds)) {
        if (const Result<void> asked = survey(build, stop); !asked)
            return failure(u"dispose.unchecked"_s,
                           u"dispose: %1: %2\n"_s.arg(buildLabel(build), asked.error().message) +
                               tr("Nothing is deleted, because it is unknown what uses the builds."));
    }
    return readBackends(stop).and_then([&](operations::BuildUses uses) {
        for (auto &[runtime, account] : m_accounts) {
            for (live::OwnImage &one : account.users.images) {
                if (untagged.contains(one.id))
                    one.tags.remove(operations::releaseTag);
            }
            uses.insert(
                operations::usesInAccount(m_tree.configuration->settings, m_tree.meta, account.users));
        }
        return operations::planDisposal(*m_tree.configuration, m_tree.meta, disposal, uses);
    });
}

std::optional<live::OwnImage> BuildDisposer::image(const operations::Disposable &build) const
{
    const QList<live::OwnImage> &images = m_accounts.at(build.runtime).users.images;
    const auto found = std::ranges::find(images, build.build, &live::OwnImage::id);
    return found == images.end() ? std::nullopt : std::optional(*found);
}

CommandAnswer BuildDisposer::remove(const operations::Disposable &build, const QString &run)
{
    const cloud::AwsClient &client = m_accounts.at(build.runtime).client;
    const std::optional<live::OwnImage> ami = image(build);
    const QString prefix = u"dispose: %1: "_s.arg(buildLabel(build));
    QStringList snapshots;
    const auto deregister = [&](const LoadedTree &now,
                                const lifecycle::Occasion &) -> Result<operations::RecordChange> {
        // Another command may have pinned or released it since the plan.
        if (const auto free = operations::planDisposal(*now.configuration, now.meta, {{build.build}, {}});
            !free)
            return std::unexpected(free.error());
        if (ami) {
            if (const Result<void> gone = client.deregisterImage(ami->id); !gone)
                return failure(gone.error().id, prefix + gone.error().message);
            snapshots = ami->snapshots;
        }
        operations::RecordChange change = operations::withoutBuilds(now.meta, {build.build}, run);
        change.lines.append(tr("disposed %1").arg(buildLabel(build)));
        return change;
    };
    CommandAnswer answer = changeRecords(m_tree, m_tree.configuration->root, {run, recordTime()}, deregister);
    if (const QStringList left = client.deleteSnapshots(snapshots); !left.isEmpty()) {
        answer.exit = 1;
        answer.err.append(
            prefix + tr("the image was deleted, but these snapshots remain: %1; delete them in the account")
                         .arg(left.join(u", "_s)));
    }
    return answer;
}

CommandAnswer disposeImages(const TreeOptions &options, const operations::Disposal &disposal, bool dryRun,
                            const QProcessEnvironment &caller)
{
    const Clock::Instant started = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(options, started);
    if (const auto failed = loadFailure(tree))
        return *failed;
    auto plan = operations::planDisposal(*tree->configuration, tree->meta, disposal);
    if (!plan)
        return refusal(plan.error());
    const Result<QProcessEnvironment> environment = environmentForTarget(*tree, caller);
    if (!environment)
        return refusal(u"dispose: "_s + environment.error().message);
    BuildDisposer disposer(*tree, *environment);
    if (!dryRun)
        plan = disposer.plan(disposal);
    if (!plan)
        return refusal(plan.error());

    CommandAnswer answer;
    for (const operations::Disposable &build : std::as_const(plan->builds)) {
        const CommandAnswer removed =
            dryRun ? CommandAnswer{0, {tr("would dispose %1").arg(buildLabel(build))}, {}}
                   : disposer.remove(build, runId(started));
        answer.out += removed.out;
        answer.err += removed.err;
    }
    answer.out += plan->notes;
    if (answer.out.isEmpty() && answer.err.isEmpty())
        answer.out.append(tr("nothing to dispose"));
    answer.exit = answer.err.isEmpty() ? 0 : 1;
    return answer;
}

} // namespace csis::runs
