// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/bootstrap.h"

#include "core/aws/instanceviews.h"
#include "core/aws/place.h"
#include "core/base/names.h"
#include "core/base/text.h"
#include "core/config/projectedit.h"
#include "core/lifecycle/projectchanges.h"
#include "core/live/refusals.h"
#include "core/review/accounttext.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/pipeline/accountrecord.h"
#include "workers/pipeline/accountroot.h"
#include "workers/pipeline/grantreview.h"
#include "workers/pipeline/removalreview.h"
#include "workers/pipeline/runchecks.h"
#include "workers/process/aside.h"
#include "workers/process/hints.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"
#include "workers/tools/variables.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

BootstrapRun::BootstrapRun(BootstrapRequest request, const Channels &channels)
    : m_request(std::move(request)), m_run{{channels}}
{
    RunRequest &asked = m_run.request;
    static_cast<events::RunSettings &>(asked) =
        events::RunSettings::planOrApply(m_request.planOnly, m_request.ask);
    asked.root = m_request.tree.root;
    asked.overlays = m_request.tree.overlays;
    asked.undeclare = m_request.tree.undeclare;
    asked.allowedChanges = m_request.allowedChanges;
    asked.restoredUsers = m_request.restoredAccess;
    asked.sync = m_request.sync;
    asked.isReadOnly = m_request.planOnly;
}

CommandAnswer BootstrapRun::run()
{
    if (m_request.tree.target == Target::Sandbox)
        return refusal(
            tr("bootstrap: the sandbox already provides what the project needs; use --target cloud"));
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable)
        return refusal(u"bootstrap: "_s + usable.error().message);
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(m_request.tree, now);
    if (const auto failed = loadFailure(tree))
        return *failed;

    const config::Configuration &configuration = *tree->configuration;
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        m_request.runtime.isEmpty()
            ? configuration.defaultBuilder(config::BuilderClass::Runtime)
            : configuration.builder(config::BuilderClass::Runtime, m_request.runtime));
    if (!runtime || !runtime->networking)
        return refusal(tr("bootstrap: select an AWS runtime that has `networking` with --runtime"));
    if (const auto changes = lifecycle::projectChanges(configuration, tree->meta); !changes.isEmpty())
        return refusal(changes.first().block.message);

    m_run.tree = *tree;
    m_run.emitted = tree->configuration;
    m_run.request.onlyRuntime = runtime->name;
    m_run.id = runId(now);
    m_run.opened = configuration.opened;
    Result<RunFolder> folder = RunFolder::make(m_request.tree.root, m_run.id);
    if (!folder)
        return refusal(u"bootstrap: "_s + folder.error().message);
    m_run.start(std::move(*folder), {.kind = events::RunKind::Bootstrap,
                                     .options = m_run.request,
                                     .target = {targetName(Target::Cloud)},
                                     .tree = m_request.tree.root,
                                     .digest = configuration.digest});

    const Result<QString> result = prepare(runtime->name);
    if (result)
        return {m_run.finish(0), {*result}, {}};
    m_run.fail(result.error());
    return {m_run.finish(m_run.blocked ? 3 : 1), {}, {u"bootstrap: "_s + result.error().message}};
}

Result<void> BootstrapRun::connect(const QString &runtime)
{
    const auto declared = [&]() -> const model::AwsRuntime & {
        return *m_run.emitted->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime);
    };
    return prepareTarget(m_request.tree.root, Target::Cloud, m_run.tree, true)
        .and_then([&](const TargetEnvironment &target) {
            m_run.target = target;
            return process::aside([&] {
                return verifyAccount(m_run.tree, declared(), rootsOf(*m_run.emitted, declared()),
                                     target.environment);
            });
        })
        .and_then([&](const QString &account) {
            m_run.accounts.insert(runtime, account);
            m_run.events.send(
                events::TargetChecked{targetName(Target::Cloud),
                                      {},
                                      {{m_run.conceal(account), runtime, m_run.conceal(declared().region)}}});
            return lacksAccountId(m_run.tree) ? m_run.assumeAccountId(account) : Result<void>();
        })
        .transform([&] {
            m_survey.emplace(m_run, declared(),
                             AccountSurvey::Options{.createsEndpoints = !m_request.noEndpoints,
                                                    .createsClientGroup = true,
                                                    .removes = m_request.remove,
                                                    .isShutdown = m_request.isShutdown});
        });
}

// Returns the closing message.
Result<QString> BootstrapRun::prepare(const QString &runtime)
{
    const Result<void> surveyed = connect(runtime).and_then([this] { return m_survey->read(); });
    if (!surveyed && m_request.isShutdown && surveyed.error().id == "bootstrap.in-use"_L1)
        return tr("What bootstrap created is kept. %1").arg(surveyed.error().message);
    const Result<bool> changes =
        surveyed.and_then([this] { return checkTeam(); }).and_then([this] { return runRoot(); });
    if (m_survey && !m_request.planOnly && !m_run.isBehind && !m_request.remove)
        shareAccounts(m_run);
    if (!changes)
        return std::unexpected(changes.error());
    if (m_request.remove)
        return finishRemoval(*changes).transform(
            [this](const QString &text) { return (QStringList{text} + m_remarks).join(u'\n'); });
    if (m_request.planOnly)
        return conclusion(*changes);
    return m_run.saveAccountId().and_then([this] { return declareClientGroup(); }).transform([&] {
        return conclusion(*changes);
    });
}

// The checks of an apply, as far as they concern the account. A removal gives nobody access.
Result<void> BootstrapRun::checkTeam()
{
    if (m_request.remove)
        return {};
    m_run.lacksStateBucket = m_survey->lacksStateBucket();
    openBackends(m_run);
    if (checkBackends(m_run) == StageResult::Done) {
        RemovalReview(m_run).findProofs();
        lifecycle::RunOptions options = m_run.options();
        options.redeploy = true; // that needs the account first
        for (const lifecycle::Block &block :
             lifecycle::reviewIntent(*m_run.emitted, m_run.tree.meta, options).blocks +
                 unprovenGrantBlocks(m_run, *m_survey)) {
            if (!block.items.contains(aws::accountItem(*m_run.emitted, m_survey->runtime().name)))
                continue;
            if (m_request.planOnly)
                m_run.warn(Notice::WouldBlock, block.message, {.advice = {block.sentence, block.remedies}});
            else
                m_run.blockFor(block);
        }
    }
    return m_run.error.isEmpty() && !m_run.stopped()
               ? Result<void>()
               : failure(u"bootstrap.run"_s, tr("Nothing was changed."));
}

// Returns whether the plan changes anything.
Result<bool> BootstrapRun::runRoot()
{
    m_remarks = m_survey->remarks();
    for (const QString &note : m_survey->planned().notes)
        m_run.note(Notice::Preparation, note);
    if (!m_survey->needsPlan())
        return (m_request.planOnly ? Result<void>() : recordSurvey(m_run, *m_survey)).transform([] {
            return false;
        });
    for (const SettingChange &change :
         m_request.remove ? QList<SettingChange>() : plannedChanges(m_run, *m_survey)) {
        if (!m_survey->managesNothing() || change.consequence == Consequence::Access)
            m_run.note(Notice::Preparation, review::AccountText::change(change));
    }
    if (const Result<void> written = m_survey->write(); !written)
        return std::unexpected(written.error());

    RemovalReview evidence(m_run);
    AccountRoot root(m_run, *m_survey, m_survey->runtime().name);
    root.announce();
    const RootRun::Status status = root.run();
    if (!m_request.planOnly)
        evidence.saveRevocations();
    if (status == RootRun::Status::Ok)
        return root.hasChanges();
    if (root.hasFailedOnlyAtBudget()) {
        m_remarks.append(tr("AWS rejected the change of the budget, so do not rely on its mail. "
                            "Everything else was applied."));
        return true;
    }
    if (const QString denial = live::denialIn(root.failureLog());
        status == RootRun::Status::Failed && !denial.isEmpty())
        return std::unexpected(deniedAccountChange(denial));
    return failure(u"bootstrap.run"_s,
                   status == RootRun::Status::Refused
                       ? tr("The gate blocked the plan; nothing was applied. The root module is in %1.")
                             .arg(m_survey->folder())
                   : m_run.stopped() ? tr("Stopped. Run bootstrap again to continue.")
                   : status == RootRun::Status::Declined
                       ? tr("Not approved; nothing was applied. Use --yes to skip the prompt.")
                       : tr("A step failed. Fix the error above and run bootstrap again."));
}

QString BootstrapRun::conclusion(bool changes)
{
    const QStringList &unread = m_survey->planned().unchecked;
    const QString unchecked =
        unread.isEmpty() ? QString() : u' ' + tr("Not checked: %1.").arg(unread.join(u"; "_s));
    const QString nothingMissing =
        unchecked.isEmpty() ? tr("Nothing is missing.") : tr("Nothing is missing, as far as it was checked.");
    if (m_request.planOnly)
        return (changes ? tr("Nothing was applied.") : nothingMissing) + unchecked;

    // What bootstrap cannot fix, such as a quota, still keeps the account from being ready.
    const live::Readiness readiness =
        process::aside([this] { return cloud::checkReadiness(m_survey->client(), m_survey->needs()); });
    for (const live::Shortfall &shortfall : readiness.shortfalls) {
        if (!shortfall.isWarning && !shortfall.needsBootstrap())
            m_remarks.append(m_run.conceal(shortfall.message));
    }
    if (!m_remarks.isEmpty())
        return (changes ? tr("bootstrap has finished, but this is left:")
                        : tr("bootstrap has nothing to change, but this is left:")) +
               u'\n' + m_remarks.join(u'\n') + unchecked;
    if (changes && unchecked.isEmpty())
        return tr("The account is ready. Next: %1").arg(process::mention(Remedies::review()));
    return (changes ? tr("The plan was applied.") : nothingMissing) + unchecked;
}

Result<QString> BootstrapRun::finishRemoval(bool changes)
{
    const aws::BootstrapInputs &kept = m_survey->planned();
    if (!m_survey->needsPlan())
        return tr("Nothing was removed: no resource has the tags of this project's bootstrap, and %1 has "
                  "no state with resources.")
            .arg(m_survey->folder());
    if (m_request.planOnly)
        return tr("Nothing was applied.");
    QStringList groups = aws::viewOf(m_survey->runtime()).additionalGroups;
    if (changes && groups.removeAll(m_survey->removedGroup()) > 0) {
        if (m_request.isShutdown)
            m_run.note(Notice::Preparation,
                       tr("Before you deploy this project again, remove %1 from addl_security_groups in %2.")
                           .arg(m_survey->removedGroup(), m_survey->runtime().file));
        else if (const Result<void> saved = saveClientGroups(groups); !saved)
            return failure(saved.error().id, tr("Remove %1 from addl_security_groups in %2 yourself: %3")
                                                 .arg(m_survey->removedGroup(), m_survey->runtime().file,
                                                      saved.error().message));
    }
    if (kept.isEmpty())
        return tr("Everything that bootstrap created was removed.");
    if (m_request.isShutdown || !kept.serviceRoles.isEmpty())
        return tr("What bootstrap created was removed, except: %1.")
            .arg((kept.stateBuckets + kept.serviceRoles.keys() + kept.interfaceEndpoints).join(u", "_s));
    return tr("The state bucket %1 is kept because it is not empty. Everything else was removed. To "
              "remove it too, "
              "empty it, including old versions, and run this command again.")
        .arg(kept.stateBuckets.join(u", "_s));
}

Result<void> BootstrapRun::saveClientGroups(const QStringList &groups) const
{
    const QByteArray before = m_run.tree.texts.value(m_survey->runtime().file);
    config::ProjectEdit file(m_run.tree.loaded(), m_run.tree.texts);
    const config::Place key = file.entry(m_survey->runtime().ref()) / u"networking" / u"addl_security_groups";
    groups.isEmpty() ? file.remove(key) : file.setList(key, groups);
    return file.contents(m_survey->runtime().file)
        .and_then([&](const QByteArray &bytes) {
            return files::saveDocument(QDir(m_request.tree.root).filePath(m_survey->runtime().file), bytes,
                                       sha256Hex(before));
        })
        .transform([](const QString &) {});
}

Result<void> BootstrapRun::declareClientGroup() const
{
    if (!m_survey->needs().clientGroup)
        return {};
    const Result<QString> group = cloud::findClientGroup(m_survey->client(), m_survey->planned());
    if (!group)
        return std::unexpected(group.error());
    if (group->isEmpty())
        return failure(u"bootstrap.group"_s,
                       tr("The new security group is not visible yet. Run bootstrap again."));
    const Result<void> saved = saveClientGroups({*group});
    if (!saved)
        return failure(saved.error().id, tr("Add %1 to addl_security_groups in %2 yourself: %3")
                                             .arg(*group, m_survey->runtime().file, saved.error().message));
    m_run.note(Notice::Preparation,
               tr("Added %1 to addl_security_groups in %2.").arg(*group, m_survey->runtime().file));
    return {};
}

} // namespace csis::runs
