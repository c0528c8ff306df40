// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/buildlifecycles.h"

#include "core/operations/releaseplan.h"
#include "workers/bake/builddisposer.h"
#include "workers/pipeline/effectsrun.h"
#include "workers/process/aside.h"
#include "workers/runs/recordchanges.h"
#include "workers/runs/say.h"

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using lifecycle::ApplyOutcome;
using lifecycle::Lifecycle;

/// What the `release` lifecycle does. When it is only planned, retention plans as if it had been applied.
struct Releases
{
    operations::ReleasePlan plan;
    QList<operations::ReleaseTags> tags;
};

Result<operations::ReleasePlan> dueReleases(const Checkout &checkout, const QString &runtime)
{
    return recordsForRelease(checkout.tree()).transform([&](const meta::MetaState &records) {
        return operations::planReleases(*checkout.tree().configuration, records, runtime,
                                        checkout.session.id);
    });
}

QString releaseText(const operations::Release &release)
{
    return tr("Release %1 for %2")
        .arg(buildLabel({release.build, release.image, release.runtime}), release.model);
}

Result<void> report(const Checkout &checkout, const CommandAnswer &answer)
{
    for (const QString &line : answer.out)
        checkout.session.note(Notice::Builds, line);
    return answer.exit == 0 ? Result<void>() : failure(u"run.side-effect"_s, answer.err.join(u'\n'));
}

/// Records the due releases and moves the release tags.
class ReleaseRun : public EffectsRun
{
public:
    explicit ReleaseRun(Checkout &checkout) : EffectsRun(checkout, Lifecycle::Release) {}

    const Releases &releases() const { return m_releases; }

protected:
    Result<Effects> listEffects() override
    {
        const Result<operations::ReleasePlan> plan =
            dueReleases(m_checkout, m_checkout.request.runtimeScope());
        if (!plan)
            return std::unexpected(plan.error());
        m_releases = {*plan, {}};
        for (const QString &runtime : operations::taggedRuntimes(configuration(), plan->records)) {
            if (const Result<void> listed = listTags(runtime); !listed)
                return failure(
                    listed.error().id,
                    tr("release: cannot list the AMIs of %1: %2").arg(runtime, listed.error().message));
        }
        Effects effects{{}, plan->notes};
        for (const operations::Release &one : plan->releases)
            effects.list.append(
                {{}, events::EffectKind::Release, {u"images"_s, one.image}, one.build, releaseText(one)});
        for (const operations::ReleaseTags &one : std::as_const(m_releases.tags)) {
            const QString build = buildLabel({one.build, one.series, one.runtime});
            const bool removes = one.models.isEmpty();
            effects.list.append(
                {{},
                 removes ? events::EffectKind::UntagRelease : events::EffectKind::TagRelease,
                 {u"images"_s, one.series},
                 one.build,
                 removes ? tr("Remove the tag %2 from %1").arg(build, operations::releaseTag)
                         : tr("Tag %1 with %2=%3").arg(build, operations::releaseTag, one.models)});
        }
        return effects;
    }

    Result<void> applyEffects() override
    {
        Result<void> done;
        for (const operations::Release &one : std::as_const(m_releases.plan.releases)) {
            done = done.and_then([&] {
                return report(m_checkout, changeRecords(m_checkout.treeToUpdate(), m_checkout.request.root,
                                                        {m_session.id, recordTime()}, releaseWork(one)));
            });
        }
        for (const operations::ReleaseTags &one : std::as_const(m_releases.tags))
            done = done.and_then([&] { return process::aside([&] { return writeTags(one); }); });
        return done;
    }

private:
    const config::Configuration &configuration() const { return *m_checkout.tree().configuration; }

    Result<cloud::AwsClient> client(const QString &runtime) const
    {
        return imageClient(m_checkout.tree(), runtime, m_checkout.environment());
    }

    Result<void> listTags(const QString &runtime)
    {
        if (!m_checkout.request.runtimeScope().isEmpty() && runtime != m_checkout.request.runtimeScope())
            return {};
        const auto images = process::aside([&] {
            return client(runtime).and_then([&](const cloud::AwsClient &aws) {
                return aws.stoppedBy(m_session.stopSource.get_token()).ownImages();
            });
        });
        return images.transform([&](const QList<live::OwnImage> &all) {
            m_releases.tags +=
                operations::planReleaseTags(configuration(), m_releases.plan.records, runtime, all);
        });
    }

    Result<void> writeTags(const operations::ReleaseTags &tags) const
    {
        live::AwsRequest request{u"ec2"_s,
                                 tags.models.isEmpty() ? u"DeleteTags"_s : u"CreateTags"_s,
                                 {{u"ResourceId.1"_s, tags.build},
                                  {u"Tag.1.Key"_s, operations::releaseTag},
                                  {u"Tag.2.Key"_s, operations::releaseRunTag}}};
        if (!tags.models.isEmpty())
            request.parameters += {{u"Tag.1.Value"_s, tags.models}, {u"Tag.2.Value"_s, tags.run}};
        const auto written =
            client(tags.runtime).and_then([&](const cloud::AwsClient &aws) { return aws.ask(request); });
        if (written)
            return {};
        return failure(written.error().id,
                       tr("release: cannot change the tags of %1: %2. The next run tries again.")
                           .arg(tags.build, written.error().message));
    }

    Releases m_releases;
};

/// Deletes the builds that exceed the retention settings.
class RetentionRun : public EffectsRun
{
public:
    RetentionRun(Checkout &checkout, Approvals &approvals, std::optional<Releases> planned)
        : EffectsRun(checkout, Lifecycle::Retention), m_approvals(approvals), m_planned(std::move(planned))
    {
    }

protected:
    Result<Effects> listEffects() override
    {
        LoadedTree tree = m_checkout.tree();
        QStringList untagged;
        if (m_planned) {
            tree.meta = m_planned->plan.records;
            for (const operations::ReleaseTags &one : std::as_const(m_planned->tags)) {
                if (one.models.isEmpty())
                    untagged.append(one.build);
            }
        }
        m_disposer = std::make_unique<BuildDisposer>(tree, m_checkout.environment());
        const Result<operations::DisposalPlan> plan = process::aside([&] {
            return m_disposer->plan({{}, m_checkout.request.runtimeScope(), false, true}, untagged,
                                    m_session.stopSource.get_token());
        });
        if (!plan)
            return std::unexpected(plan.error());
        m_builds = plan->builds;
        Effects effects{{}, plan->notes};
        for (const operations::Disposable &build : std::as_const(m_builds)) {
            if (const Result<void> account = m_approvals.checkAccount(build.runtime, name()); !account)
                return std::unexpected(account.error());
            const std::optional<live::OwnImage> ami = m_disposer->image(build);
            const QString label = buildLabel(build);
            const QString text =
                !ami ? tr("Remove %1 from meta-state; the AMI no longer exists").arg(label)
                : ami->snapshots.isEmpty()
                    ? tr("Delete %1").arg(label)
                    : tr("Delete %1 and its snapshots: %2").arg(label, ami->snapshots.join(u", "_s));
            effects.list.append({{},
                                 events::EffectKind::DeleteImage,
                                 {u"images"_s, build.series},
                                 build.build,
                                 text,
                                 ami.has_value()});
        }
        return effects;
    }

    Result<void> applyEffects() override
    {
        for (const operations::Disposable &build : std::as_const(m_builds)) {
            if (m_session.stopped())
                return failure(u"run.stopped"_s, tr("stopped"));
            const auto remove = [&] { return m_disposer->remove(build, m_session.id); };
            if (Result<void> removed = report(m_checkout, process::aside(remove)); !removed)
                return removed;
        }
        return {};
    }

private:
    Approvals &m_approvals;
    std::optional<Releases> m_planned;
    std::unique_ptr<BuildDisposer> m_disposer;
    QList<operations::Disposable> m_builds;
};

bool isDeclared(const config::Configuration &configuration, Lifecycle lifecycle)
{
    if (lifecycle == Lifecycle::Retention)
        return operations::declaresRetention(configuration);
    const model::ApplyFlag &tagging = configuration.settings.config.applyRelease;
    return tagging.on || !tagging.names.isEmpty() ||
           std::ranges::any_of(configuration.images, [](const auto &one) { return one.release.isMapping(); });
}

bool isActive(const Checkout &checkout, Lifecycle lifecycle)
{
    const config::Configuration &configuration = *checkout.tree().configuration;
    return checkout.request.lifecycles.contains(lifecycle) && configuration.settings.config.bakeImages &&
           isDeclared(configuration, lifecycle);
}

// A run of all lifecycles is quiet about those that the project does not use.
void explainInactive(const Checkout &checkout, Applied &applied, Lifecycle lifecycle)
{
    const RunRequest &request = checkout.request;
    const bool declared = isDeclared(*checkout.tree().configuration, lifecycle);
    if (!request.lifecycles.contains(lifecycle) || isActive(checkout, lifecycle) ||
        (!declared && request.lifecycles == lifecycle::allLifecycles()))
        return;
    const bool releases = lifecycle == Lifecycle::Release;
    QStringList parts{releases ? tr("warning: release is skipped, and no build is released.")
                               : tr("warning: retention is skipped, and no build is deleted.")};
    if (!checkout.tree().configuration->settings.config.bakeImages)
        parts.append(tr("To turn it on, set `bake_images: true` under `config` in cfg/_config.yml."));
    if (!declared)
        parts.append(releases ? tr("No image has the key `release`.")
                              : tr("No image has the key `retention`, and no runtime has `retention_keep`."));
    checkout.session.note(Notice::Builds, parts.join(u' '));
    applied.outcomes.insert(lifecycle::lifecycleName(lifecycle), ApplyOutcome::Skipped);
}

// A dry run contacts nothing, so a real run may keep more builds than this lists.
StageResult listWithoutAws(const Checkout &checkout, Applied &applied)
{
    const QString runtime = checkout.request.runtimeScope();
    meta::MetaState records = checkout.meta();
    QStringList lines;
    if (isActive(checkout, Lifecycle::Release)) {
        const Result<operations::ReleasePlan> plan = dueReleases(checkout, runtime);
        if (!plan)
            return checkout.session.report(plan.error());
        records = plan->records;
        lines += plan->notes;
        for (const operations::Release &one : plan->releases)
            lines.append(tr("would release %1 for %2")
                             .arg(buildLabel({one.build, one.image, one.runtime}), one.model));
        applied.outcomes.insert(u"release"_s, ApplyOutcome::DryRun);
    }
    if (isActive(checkout, Lifecycle::Retention)) {
        const operations::DisposalPlan plan =
            operations::planDisposal(*checkout.tree().configuration, records, {{}, runtime, false, true})
                .value_or(operations::DisposalPlan());
        lines += plan.notes;
        for (const operations::Disposable &build : plan.builds)
            lines.append(tr("would dispose %1, unless it is in use in AWS").arg(buildLabel(build)));
        applied.outcomes.insert(u"retention"_s, ApplyOutcome::DryRun);
    }
    for (const QString &line : std::as_const(lines))
        checkout.session.note(Notice::Builds, line);
    return StageResult::Done;
}

StageResult finish(const Checkout &checkout, Applied &applied, EffectsRun &run)
{
    const bool ok = run.run() == RootRun::Status::Ok;
    run.addReviewedPlan(applied.plans);
    if (!checkout.request.stopsAtGate())
        applied.outcomes.insert(run.name(), ok ? ApplyOutcome::Executed : ApplyOutcome::Failed);
    return ok ? StageResult::Done
              : checkout.session.fail(tr("Apply failed for lifecycle %1").arg(run.name()));
}

} // namespace

QList<events::Step> buildLifecycleSteps(const Checkout &checkout)
{
    QList<events::Step> steps;
    for (const Lifecycle one : {Lifecycle::Release, Lifecycle::Retention}) {
        if (checkout.request.plans() && isActive(checkout, one))
            steps += EffectsRun::stepsOf(one).announced();
    }
    return steps;
}

StageResult runBuildLifecycles(Checkout &checkout, Approvals &approvals, Applied &applied)
{
    if (!checkout.request.plans() && !checkout.request.listsCommands())
        return StageResult::Done;
    explainInactive(checkout, applied, Lifecycle::Release);
    explainInactive(checkout, applied, Lifecycle::Retention);
    if (checkout.request.isDryRun())
        return listWithoutAws(checkout, applied);
    std::optional<Releases> planned;
    if (isActive(checkout, Lifecycle::Release)) {
        ReleaseRun run(checkout);
        if (const StageResult result = finish(checkout, applied, run); result != StageResult::Done)
            return result;
        if (checkout.request.stopsAtGate())
            planned = run.releases();
    }
    if (!isActive(checkout, Lifecycle::Retention))
        return StageResult::Done;
    RetentionRun run(checkout, approvals, planned);
    return finish(checkout, applied, run);
}

} // namespace csis::runs
