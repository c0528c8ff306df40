// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/bootstrap.h"

#include "core/aws/place.h"
#include "core/aws/projecttag.h"
#include "core/base/names.h"
#include "core/base/text.h"
#include "core/config/projectedit.h"
#include "core/lifecycle/projectchanges.h"
#include "core/live/awstables.h"
#include "core/model/singlefile.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapresources.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/budget.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/obstacles.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/cloud/rolepolicies.h"
#include "workers/cloud/toolsignin.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/files/treetemplate.h"
#include "workers/process/aside.h"
#include "workers/process/hints.h"
#include "workers/project/bootstraprootrun.h"
#include "workers/project/projectedits.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/rootrun.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"
#include "workers/tools/providers.h"
#include "workers/tools/variables.h"

#include <QDir>
#include <QJsonDocument>
#include <QLockFile>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

/// One run of `bootstrap` for a runtime.
class Bootstrap
{
public:
    Bootstrap(const BootstrapRequest &request, RunSession &session, const LoadedTree &tree,
              const model::AwsRuntime &runtime, cloud::AwsClient client)
        : m_request(request), m_session(session), m_tree(tree), m_runtime(runtime),
          m_client(std::move(client)), m_folder(request.tree.root + u"/_bootstrap/"_s + runtime.name),
          m_environment(cloud::environmentFor(runtime, tools::toolEnvironment()))
    {
    }

    /// Returns the closing message.
    Result<QString> run()
    {
        const Result<aws::BootstrapInputs> inputs = process::aside([this] {
            return readState()
                .and_then([this] { return m_request.remove ? surveyRemoval() : survey(); })
                .and_then([this](const aws::BootstrapInputs &found) { return withBoundaries(found); });
        });
        if (!inputs && m_request.isShutdown && inputs.error().id == "bootstrap.in-use"_L1)
            return tr("What bootstrap created is kept. %1").arg(inputs.error().message);
        if (!inputs)
            return std::unexpected(inputs.error());
        m_session.events.send(events::TargetChecked{
            targetName(Target::Cloud),
            {},
            {{m_session.conceal(inputs->account), m_runtime.name, m_session.conceal(m_runtime.region)}}});
        for (const QString &note : inputs->notes)
            m_session.note(Notice::Preparation, note);
        QDir().mkpath(m_folder);
        QLockFile lock(m_folder + u"/bootstrap.lock"_s);
        lock.setStaleLockTime(0);
        if (!lock.tryLock())
            return failure(
                u"bootstrap.locked"_s,
                tr("Cannot lock %1. Another bootstrap is running, or the directory is not writable.")
                    .arg(m_folder));
        const Result<bool> changes =
            (m_request.remove ? m_managed : *inputs).isEmpty() && !inputs->dropsEndpoints
                ? false
                : generate(*inputs).and_then([&] { return runRoot(*inputs); });
        if (!changes)
            return std::unexpected(changes.error());
        if (m_request.remove)
            return finishRemoval(*inputs, *changes).transform([this](const QString &text) {
                return (QStringList{text} + m_remarks).join(u'\n');
            });
        const QString unchecked = inputs->unchecked.isEmpty()
                                      ? QString()
                                      : u' ' + tr("Not checked: %1.").arg(inputs->unchecked.join(u"; "_s));
        const QString nothingMissing = unchecked.isEmpty()
                                           ? tr("Nothing is missing.")
                                           : tr("Nothing is missing, as far as it was checked.");
        if (m_request.planOnly)
            return QString((*changes ? tr("Nothing was applied.") : nothingMissing) + unchecked);
        return declareClientGroup(*inputs).transform([&]() -> QString {
            addLaunchObstacles();
            if (!m_remarks.isEmpty())
                return (*changes ? tr("bootstrap has finished, but this is left:")
                                 : tr("bootstrap has nothing to change, but this is left:")) +
                       u'\n' + m_remarks.join(u'\n') + unchecked;
            if (*changes && unchecked.isEmpty())
                return m_request.precedesApply
                           ? tr("The account is ready.")
                           : tr("The account is ready. Next: %1").arg(process::mention(Remedies::review()));
            return (*changes ? tr("The plan was applied.") : nothingMissing) + unchecked;
        });
    }

private:
    Result<aws::BootstrapInputs> needs() const
    {
        return verifyAccount(m_tree, m_runtime, rootsOf(*m_tree.configuration, m_runtime),
                             QProcessEnvironment::systemEnvironment())
            .and_then([this](const QString &account) {
                return cloud::defaultSubnetId(m_client, m_runtime).transform([&](const QString &subnet) {
                    aws::BootstrapInputs all = aws::bootstrapNeeds(*m_tree.configuration, m_runtime);
                    all.account = account;
                    all.subnet = subnet;
                    all.partition = live::partitionOf(m_runtime.region);
                    return all;
                });
            });
    }

    Result<void> readState()
    {
        const QString file = m_folder + u"/terraform.tfstate"_s;
        const auto parse = [](const QByteArray &json) { return readTofuState(json); };
        return (QFile::exists(file) ? files::DiskFiles().read(file) : QByteArray())
            .and_then(parse)
            .or_else([&](const Error &error) -> Result<TofuState> {
                if (error.code != "encrypted"_L1)
                    return std::unexpected(error);
                m_isEncrypted = true;
                constexpr int timeoutMs = 300'000;
                const auto apply = aws::bootstrapSteps(*m_tree.configuration, m_runtime, true, false).last();
                const QTemporaryDir copy; // without a configuration, OpenTofu needs no `init`
                if (!copy.isValid() || !QFile::copy(file, copy.filePath(u"terraform.tfstate"_s)))
                    return std::unexpected(error);
                const process::Command pull{
                    apply.step.program, {u"state"_s, u"pull"_s}, copy.path(), m_environment};
                return process::output(pull, timeoutMs, error.id).and_then(parse);
            })
            .transform([this](const TofuState &state) { m_state = state; })
            .transform_error([&](const Error &error) {
                const QString text = tr("%1: %2. Restore it from a backup, or check TF_ENCRYPTION.");
                return Error{error.id, text.arg(file, error.message)};
            });
    }

    // The state is local, so it lacks what other checkouts created. Only roles and the budget change with the
    // project.
    Result<void> adoptTagged(aws::BootstrapInputs &all)
    {
        const model::GlobalSettings &settings = m_tree.configuration->settings;
        return (m_request.remove ? cloud::findBootstrapResources
                                 : cloud::findBootstrapRoles)(m_client, settings, m_runtime, all)
            .transform([&](QList<aws::BootstrapResource> found) {
                const QString forgotten = adoptBudget(all, found) ? QString() : aws::budgetType;
                if (const auto extended =
                        m_isEncrypted ? std::nullopt : aws::withResources(m_state, found, forgotten)) {
                    m_extendedState = QJsonDocument(*extended).toJson();
                    m_state = readTofuState(m_extendedState).value_or(m_state);
                }
            });
    }

    /// False if the plan has to leave the budget out.
    bool adoptBudget(aws::BootstrapInputs &all, QList<aws::BootstrapResource> &found)
    {
        // The instances' role remembers it for a checkout that has neither the key nor the state.
        if (!all.budget &&
            !std::ranges::contains(m_state.resources, QString(aws::budgetType), &StateResource::type) &&
            !cloud::findRole(m_client, m_runtime.sessionInstanceProfile)
                 .value_or(cloud::Role())
                 .tags.contains(aws::budgetMark))
            return true;
        const auto budget = cloud::findBudget(m_client, all);
        if (budget && !*budget)
            return true;
        const auto tags = budget.and_then([&](const auto &) { return cloud::budgetTags(m_client, all); });
        if (tags && aws::isOwn(m_tree.configuration->settings, *tags)) {
            found.append(
                {aws::budgetType, u"monthly"_s, 0, {{u"id"_s, QString(all.account + u':' + all.name)}}});
            return true;
        }
        all.budget.reset();
        m_remarks.append(
            tags ? tr("The budget %1 was left alone, because it does not have this project's tag.")
                       .arg(all.name)
                 : tr("The budget %1 was left out, so do not rely on its mail: %2")
                       .arg(all.name, tags.error().message));
        return false;
    }

    Result<aws::BootstrapInputs> withBoundaries(aws::BootstrapInputs planned) const
    {
        const QString &declared = m_runtime.permissionsBoundary;
        for (const QString &name : planned.instanceProfiles.keys() + planned.serviceRoles.keys()) {
            const Result<cloud::Role> role = cloud::findRole(m_client, name);
            if (!role)
                return std::unexpected(role.error());
            const aws::Boundary boundary = planned.boundaries[name] = role->boundaryFor(declared);
            if (!declared.isEmpty() && boundary.arn != declared)
                planned.notes.append(tr("The role %1 keeps the boundary %2, which this project did not set.")
                                         .arg(name, boundary.arn));
            else if (!role->boundary.isEmpty() && boundary.arn != role->boundary)
                planned.notes.append(
                    tr("The role %1 loses the boundary %2, which this project no longer declares.")
                        .arg(name, role->boundary));
        }
        return planned;
    }

    // What bootstrap cannot fix, such as a quota, still keeps the account from being ready.
    void addLaunchObstacles()
    {
        const live::Readiness readiness =
            process::aside([this] { return cloud::checkReadiness(m_client, m_needs); });
        for (const live::Shortfall &shortfall : readiness.shortfalls) {
            if (!shortfall.isWarning && !shortfall.needsBootstrap())
                m_remarks.append(m_session.conceal(shortfall.message));
        }
    }

    Result<aws::BootstrapInputs> survey()
    {
        Result<aws::BootstrapInputs> all = needs();
        if (!all)
            return all;
        m_needs = *all;
        if (m_request.noEndpoints && !std::exchange(all->interfaceEndpoints, {}).isEmpty())
            all->unchecked.append(tr("whether instances can reach SSM (--no-endpoints)"));
        const auto obstacles = cloud::networkObstacles(m_client, *all);
        if (!obstacles)
            return std::unexpected(obstacles.error());
        QStringList messages;
        for (const live::Obstacle &obstacle : *obstacles)
            messages.append(obstacle.message(process::hints()));
        if (std::ranges::contains(*obstacles, live::Obstacle::Kind::PrivateDns, &live::Obstacle::kind))
            messages.append(tr("If your own DNS points to the endpoints, use --no-endpoints."));
        if (!messages.isEmpty())
            return failure(u"bootstrap.network"_s, messages.join(u'\n'));
        if (const Result<void> adopted = adoptTagged(*all); !adopted)
            return std::unexpected(adopted.error());
        return cloud::findMissing(m_client, *all).and_then([&](aws::BootstrapInputs missing) {
            aws::keepManaged(missing, *all, m_state);
            reviewRoles(missing, *all);
            return dropUnusedEndpoints(missing).transform([&] { return missing; });
        });
    }

    Result<void> dropUnusedEndpoints(aws::BootstrapInputs &planned) const
    {
        if (planned.interfaceEndpoints.isEmpty() || m_runtime.sessionMechanism.isEmpty() ||
            !aws::interfaceEndpointsOf(*m_tree.configuration, m_runtime).isEmpty())
            return {};
        return cloud::usersOfEndpoints(m_client, planned.subnet).transform([&](const QStringList &users) {
            planned.dropsEndpoints = users.isEmpty();
            if (!users.isEmpty()) {
                planned.notes.append(tr("The endpoints are kept, because these instances have no `internet` "
                                        "yet and may use them: %1.")
                                         .arg(users.join(u", "_s)));
                return;
            }
            planned.interfaceEndpoints.clear();
            planned.s3RouteTables.clear();
        });
    }

    void reviewRoles(aws::BootstrapInputs &planned, const aws::BootstrapInputs &all) const
    {
        for (const QString &name : all.instanceProfiles.keys()) {
            if (!planned.instanceProfiles.contains(name))
                planned.unchecked.append(
                    tr("whether the existing instance profile %1 allows SSM and the project's buckets")
                        .arg(name));
        }
        const auto broad = cloud::roleObstacles(m_client, all);
        if (!broad)
            planned.unchecked.append(tr("whether the instance roles can read all of Parameter Store (%1)")
                                         .arg(broad.error().message));
        for (const live::Obstacle &role : broad.value_or(QList<live::Obstacle>())) {
            const bool isReplaced = planned.instanceProfiles.contains(role.resource) &&
                                    role.detail.endsWith("/AmazonSSMManagedInstanceCore"_L1);
            planned.notes.append(
                isReplaced ? tr("Role %1 can read all of Parameter Store. This plan limits it to /csis/%1/, "
                                "so move the parameters that its instances need there first.")
                                 .arg(role.resource)
                           : role.message(process::hints()));
        }
    }

    Result<aws::BootstrapInputs> surveyRemoval()
    {
        return needs().and_then([this](aws::BootstrapInputs all) -> Result<aws::BootstrapInputs> {
            m_managed = {
                .name = all.name, .account = all.account, .subnet = all.subnet, .project = all.project};
            if (const Result<void> adopted = adoptTagged(all); !adopted)
                return std::unexpected(adopted.error());
            aws::keepManaged(m_managed, all, m_state);
            if (m_managed.isEmpty())
                return m_managed;
            m_removedGroup =
                m_managed.clientGroup ? cloud::findClientGroup(m_client, all).value_or(QString()) : QString();
            return cloud::findKept(m_client, m_managed, m_request.isShutdown);
        });
    }

    Result<QString> finishRemoval(const aws::BootstrapInputs &kept, bool changes) const
    {
        if (m_managed.isEmpty())
            return tr("Nothing was removed: no resource has the tags of this project's bootstrap, and %1 has "
                      "no state with resources.")
                .arg(m_folder);
        if (m_request.planOnly)
            return tr("Nothing was applied.");
        QStringList groups = aws::viewOf(m_runtime).additionalGroups;
        if (changes && groups.removeAll(m_removedGroup) > 0) {
            if (m_request.isShutdown)
                m_session.note(
                    Notice::Preparation,
                    tr("Before you deploy this project again, remove %1 from addl_security_groups in %2.")
                        .arg(m_removedGroup, m_runtime.file));
            else if (const Result<void> saved = saveClientGroups(groups); !saved)
                return failure(saved.error().id,
                               tr("Remove %1 from addl_security_groups in %2 yourself: %3")
                                   .arg(m_removedGroup, m_runtime.file, saved.error().message));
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

    Result<void> generate(const aws::BootstrapInputs &inputs)
    {
        // The files can contain decrypted values. The module is the shipped one, because older projects have
        // no copy of it.
        QFile::setPermissions(m_folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        return files::replaceFile(m_folder + u"/.gitignore"_s, "*\n")
            .and_then([this] {
                return m_extendedState.isEmpty() ? Result<void>()
                                                 : files::replaceFile(m_folder + u"/terraform.tfstate"_s,
                                                                      m_extendedState, {.mode = 0600});
            })
            .and_then(files::dataFolder)
            .and_then([&](const QString &data) {
                return files::replaceFile(
                    m_folder + u"/main.tf"_s,
                    aws::bootstrapRoot(inputs, m_runtime,
                                       QDir(data).absoluteFilePath(u"tfmodules/aws_bootstrap"_s)));
            })
            .and_then([&] {
                return files::replaceFile(
                    m_folder + u'/' + terraform::guardsFile(),
                    gate::encodeGuards(aws::bootstrapGuards(inputs, m_request.allowedChanges)));
            })
            .and_then([this] { return cloud::withCliProfiles(m_environment); })
            .and_then([this](const QProcessEnvironment &environment) {
                m_environment = environment;
                return prepareTools(m_folder + u"/.tools"_s, *m_tree.configuration, false, m_environment);
            });
    }

    /// Returns whether the plan changes anything.
    Result<bool> runRoot(const aws::BootstrapInputs &inputs)
    {
        RootSteps steps(u"bootstrap"_s, m_runtime.name);
        for (const terraform::SourcedStep &one :
             aws::bootstrapSteps(*m_tree.configuration, m_runtime, !m_request.planOnly, m_request.remove,
                                 inputs.dropsEndpoints))
            steps.steps.append(steps.describe(one.step, stepCommand(one.step, m_folder, m_environment)));
        BootstrapRootRun root(m_session, steps, m_request.allowedChanges, [&] {
            return checkUnedited(m_tree, m_request.tree.overlays, m_runtime.name).and_then([&] {
                return checkAccount(inputs.account);
            });
        });
        root.announce();
        const RootRun::Status status = root.run();
        if (status == RootRun::Status::Ok)
            return root.hasChanges();
        if (root.hasFailedOnlyAtBudget() && !m_request.remove) {
            m_remarks.append(tr("AWS rejected the change of the budget, so do not rely on its mail. "
                                "Everything else was applied."));
            return true;
        }
        return failure(u"bootstrap.run"_s,
                       status == RootRun::Status::Refused
                           ? tr("The gate blocked the plan; nothing was applied. The root module is in %1.")
                                 .arg(m_folder)
                       : m_session.stopped() ? tr("Stopped. Run bootstrap again to continue.")
                       : status == RootRun::Status::Declined
                           ? tr("Not approved; nothing was applied. Use --yes to skip the prompt.")
                           : tr("A step failed. Fix the error above and run bootstrap again."));
    }

    // The credentials are read again, as the apply will read them.
    Result<void> checkAccount(const QString &planned) const
    {
        return cloud::askIdentity(m_runtime, QProcessEnvironment::systemEnvironment())
            .and_then([&](const live::CallerIdentity &caller) -> Result<void> {
                if (caller.account == planned)
                    return {};
                return failure(u"account.wrong"_s, tr("The credentials of runtime '%1' switched to another "
                                                      "AWS account after the plan. Plan again.")
                                                       .arg(m_runtime.name));
            });
    }

    Result<void> saveClientGroups(const QStringList &groups) const
    {
        const QByteArray before = m_tree.texts.value(m_runtime.file);
        config::ProjectEdit file(m_tree.loaded(), m_tree.texts);
        const config::Place key = file.entry(m_runtime.ref()) / u"networking" / u"addl_security_groups";
        groups.isEmpty() ? file.remove(key) : file.setList(key, groups);
        return file.contents(m_runtime.file)
            .and_then([&](const QByteArray &bytes) {
                return files::saveDocument(QDir(m_request.tree.root).filePath(m_runtime.file), bytes,
                                           sha256Hex(before));
            })
            .transform([](const QString &) {});
    }

    Result<void> declareClientGroup(const aws::BootstrapInputs &inputs) const
    {
        if (!aws::bootstrapNeeds(*m_tree.configuration, m_runtime).clientGroup)
            return {};
        const Result<QString> group = cloud::findClientGroup(m_client, inputs);
        if (!group)
            return std::unexpected(group.error());
        if (group->isEmpty())
            return failure(u"bootstrap.group"_s,
                           tr("The new security group is not visible yet. Run bootstrap again."));
        const Result<void> saved = saveClientGroups({*group});
        if (!saved)
            return failure(saved.error().id, tr("Add %1 to addl_security_groups in %2 yourself: %3")
                                                 .arg(*group, m_runtime.file, saved.error().message));
        m_session.note(Notice::Preparation,
                       tr("Added %1 to addl_security_groups in %2.").arg(*group, m_runtime.file));
        return {};
    }

    const BootstrapRequest &m_request;
    RunSession &m_session;
    const LoadedTree &m_tree;
    const model::AwsRuntime &m_runtime;
    cloud::AwsClient m_client;
    QString m_folder;
    QProcessEnvironment m_environment;
    TofuState m_state;
    bool m_isEncrypted = false;
    QByteArray m_extendedState;     ///< with what other checkouts created; empty if that is nothing
    aws::BootstrapInputs m_managed; ///< what a removal starts from
    aws::BootstrapInputs m_needs;
    QStringList m_remarks; ///< what is left to do afterward
    QString m_removedGroup;
};

// The key stays only if the bootstrap succeeds, so that declining one for the wrong account leaves no trace.
CommandAnswer bootstrapWithAccountId(const BootstrapRequest &request, RunSession &session,
                                     const LoadedTree &tree, const model::AwsRuntime &runtime)
{
    const auto caller = cloud::askIdentity(runtime, QProcessEnvironment::systemEnvironment());
    if (!caller)
        return refusal(u"bootstrap: "_s + caller.error().message);
    if (request.planOnly)
        return refusal(tr("bootstrap: the project's buckets are named after its account. Add `account_id: "
                          "\"%1\"` to csis.yaml, or run bootstrap without --plan, which adds it.")
                           .arg(caller->account));
    config::ProjectEdit file(tree.loaded(), tree.texts);
    file.addAfter(file.setting(u"account_id"_s), u"region"_s, caller->account);
    std::optional<CommandAnswer> answer;
    const Result<void> saved = file.contents(model::singleFile).and_then([&](const QByteArray &bytes) {
        return saveFiles(tree, {{model::singleFile, bytes}}, [&] {
            answer = bootstrapAccount(request, session);
            return answer->exit == 0 ? Result<void>() : failure(u"bootstrap.run"_s, {});
        });
    });
    if (!answer)
        return refusal(u"bootstrap: "_s + saved.error().message);
    if (saved)
        answer->out.prepend(tr("Added `account_id` to csis.yaml, which names its buckets. Commit that."));
    return *answer;
}

} // namespace

CommandAnswer bootstrapAccount(const BootstrapRequest &request, RunSession &session)
{
    if (request.tree.target == Target::Sandbox)
        return refusal(
            tr("bootstrap: the sandbox already provides what the project needs; use --target cloud"));
    if (const Result<void> usable = tools::checkToolVariables(QProcessEnvironment::systemEnvironment());
        !usable)
        return refusal(u"bootstrap: "_s + usable.error().message);
    const Clock::Instant now = files::SystemClock().now();
    const Result<LoadedTree> tree = loadTree(request.tree, now);
    if (const auto failed = loadFailure(tree))
        return *failed;
    const config::Configuration &configuration = *tree->configuration;
    const auto *runtime = dynamic_cast<const model::AwsRuntime *>(
        request.runtime.isEmpty() ? configuration.defaultBuilder(config::BuilderClass::Runtime)
                                  : configuration.builder(config::BuilderClass::Runtime, request.runtime));
    if (!runtime || !runtime->networking)
        return refusal(tr("bootstrap: select an AWS runtime that has `networking` with --runtime"));
    if (const auto changes = lifecycle::projectChanges(configuration, tree->meta); !changes.isEmpty())
        return refusal(changes.first().block.message);
    if (!request.remove && aws::bootstrapNeeds(configuration, *runtime).lacksAccountId)
        return bootstrapWithAccountId(request, session, *tree, *runtime);
    session.id = runId(now);
    session.opened = configuration.opened;
    Result<RunFolder> folder = RunFolder::make(request.tree.root, session.id);
    if (!folder)
        return refusal(u"bootstrap: "_s + folder.error().message);
    session.start(std::move(*folder),
                  {.kind = events::RunKind::Bootstrap,
                   .options = events::RunSettings::planOrApply(request.planOnly, request.ask),
                   .target = {targetName(Target::Cloud)},
                   .tree = request.tree.root,
                   .digest = configuration.digest});
    const Result<QString> result = cloud::clientOf(*runtime, QProcessEnvironment::systemEnvironment(), {},
                                                   session.stopSource.get_token())
                                       .and_then([&](const cloud::AwsClient &client) {
                                           return Bootstrap(request, session, *tree, *runtime, client).run();
                                       });
    if (result)
        return {session.finish(0), {*result}, {}};
    session.fail(result.error());
    return {session.finish(session.blocked ? 3 : 1), {}, {u"bootstrap: "_s + result.error().message}};
}

} // namespace csis::runs
