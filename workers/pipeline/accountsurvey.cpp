// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/pipeline/accountsurvey.h"

#include "core/aws/projecttag.h"
#include "core/aws/recordedsettings.h"
#include "core/base/placeholders.h"
#include "core/live/awstables.h"
#include "workers/cloud/accounts.h"
#include "workers/cloud/bootstrapresources.h"
#include "workers/cloud/bootstrapsurvey.h"
#include "workers/cloud/budget.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/obstacles.h"
#include "workers/cloud/rolepolicies.h"
#include "workers/cloud/toolsignin.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/treetemplate.h"
#include "workers/process/aside.h"
#include "workers/runs/accountcheck.h"
#include "workers/runs/say.h"

#include <QJsonDocument>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace csis::runs {

AccountSurvey::AccountSurvey(const Checkout &checkout, const QString &runtime, const Options &options)
    : m_checkout(checkout), m_configuration(checkout.sharedEmitted()),
      m_runtime(*m_configuration->builderAs<model::AwsRuntime>(config::BuilderClass::Runtime, runtime)),
      m_options(options), m_folder(checkout.path(u"_bootstrap/"_s + runtime)),
      m_lock(m_folder + u"/bootstrap.lock"_s)
{
}

Result<void> AccountSurvey::read()
{
    return process::aside([this] {
        return m_checkout.clientOf(m_runtime)
            .and_then([this](const cloud::AwsClient &client) {
                m_client = client;
                return readLeftState();
            })
            .and_then([this] { return m_options.removes ? surveyRemoval() : survey(); })
            .and_then([this](const aws::BootstrapInputs &found) { return withBoundaries(found); })
            .transform([this](const aws::BootstrapInputs &planned) { m_planned = planned; })
            .or_else([this](const Error &error) -> Result<void> {
                if (!m_options.isShutdown || error.id != "bootstrap.in-use"_L1)
                    return std::unexpected(error);
                m_whyAllIsKept = error.message;
                return {};
            });
    });
}

bool AccountSurvey::needsPlan() const
{
    return !(m_options.removes ? m_managed : m_planned).isEmpty() || m_planned.dropsEndpoints;
}

Result<aws::BootstrapInputs> AccountSurvey::locateNeeds() const
{
    return verifyAccount(m_checkout.tree(), m_runtime, rootsOf(*m_configuration, m_runtime),
                         QProcessEnvironment::systemEnvironment())
        .and_then([this](const QString &account) {
            return cloud::defaultSubnetId(*m_client, m_runtime).transform([&](const QString &subnet) {
                aws::BootstrapInputs all = aws::bootstrapNeeds(*m_configuration, m_runtime);
                all.account = account;
                all.subnet = subnet;
                all.partition = live::partitionOf(m_runtime.region);
                return all;
            });
        });
}

meta::PreparedAccount AccountSurvey::recorded() const
{
    return aws::recordedAccount(*m_configuration, m_checkout.meta(), m_runtime.name);
}

// It may be all that knows of a resource without tags.
Result<void> AccountSurvey::readLeftState()
{
    const QString file = m_folder + u"/terraform.tfstate"_s;
    const auto parse = [](const QByteArray &json) { return readTofuState(json); };
    return (QFile::exists(file) ? files::DiskFiles().read(file) : QByteArray())
        .and_then(parse)
        .or_else([&](const Error &error) -> Result<TofuState> {
            if (error.code != "encrypted"_L1)
                return std::unexpected(error);
            constexpr int timeoutMs = 300'000;
            const auto apply = aws::bootstrapSteps(*m_configuration, m_runtime, true, false).last();
            const QTemporaryDir copy; // without a configuration, OpenTofu needs no `init`
            if (!copy.isValid() || !QFile::copy(file, copy.filePath(u"terraform.tfstate"_s)))
                return std::unexpected(error);
            const process::Command pull{apply.step.program,
                                        {u"state"_s, u"pull"_s},
                                        copy.path(),
                                        cloud::environmentFor(m_runtime, m_checkout.environment())};
            return process::output(pull, timeoutMs, error.id).and_then(parse);
        })
        .transform([this](const TofuState &state) { m_leftState = state; })
        .transform_error([&](const Error &error) {
            const QString text = tr("%1: %2. Restore it from a backup, or check TF_ENCRYPTION.");
            return Error{error.id, text.arg(file, error.message)};
        });
}

Result<void> AccountSurvey::adoptTagged(aws::BootstrapInputs &all)
{
    return cloud::findBootstrapResources(*m_client, {m_configuration->settings, m_runtime, all, recorded(),
                                                     m_leftState, m_options.removes})
        .and_then([&](QList<aws::BootstrapResource> found) {
            adoptBudget(all, found);
            return readTofuState(QJsonDocument(aws::stateWith(found)).toJson());
        })
        .transform([this](const TofuState &state) { m_state = state; });
}

// The plan leaves out a budget that cannot be read, or that is somebody else's.
void AccountSurvey::adoptBudget(aws::BootstrapInputs &all, QList<aws::BootstrapResource> &found)
{
    // The instances' role remembers it for a checkout that has neither the key nor a record.
    if (!all.budget && !recorded().settings.contains(u"budget_email"_s) &&
        !std::ranges::contains(m_leftState.resources, QString(aws::budgetType), &StateResource::type) &&
        !cloud::findRole(*m_client, m_runtime.sessionInstanceProfile)
             .value_or(cloud::Role())
             .tags.contains(aws::budgetMark))
        return;
    const auto budget = cloud::findBudget(*m_client, all);
    if (budget && !*budget) {
        m_lacksBudget = true;
        return;
    }
    const auto tags = budget.and_then([&](const auto &) { return cloud::budgetTags(*m_client, all); });
    if (tags && aws::isOwn(m_configuration->settings, *tags)) {
        found.append({aws::budgetType, u"monthly"_s, 0, {{u"id"_s, QString(all.account + u':' + all.name)}}});
        return;
    }
    all.budget.reset();
    m_remarks.append(
        tags ? tr("The budget %1 was left alone, because it does not have this project's tag.").arg(all.name)
             : tr("The budget %1 was left out, so do not rely on its mail: %2")
                   .arg(all.name, tags.error().message));
}

Result<aws::BootstrapInputs> AccountSurvey::withBoundaries(aws::BootstrapInputs planned)
{
    const QString &declared = m_runtime.permissionsBoundary;
    for (const QString &name : planned.instanceProfiles.keys() + planned.serviceRoles.keys()) {
        const Result<cloud::Role> role = cloud::findRole(*m_client, name);
        if (!role)
            return std::unexpected(role.error());
        if (role->exists)
            m_existingRoles.append(name);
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

Result<aws::BootstrapInputs> AccountSurvey::survey()
{
    Result<aws::BootstrapInputs> all = locateNeeds();
    if (!all)
        return all;
    m_needs = *all;
    all->clientGroup &= m_options.createsClientGroup;
    if (const Result<void> adopted = adoptTagged(*all); !adopted)
        return std::unexpected(adopted.error());
    // The endpoints' security group is created first and deleted last.
    m_options.createsEndpoints |=
        m_options.completesEndpoints &&
        std::ranges::contains(m_state.resources, u"endpoints"_s, &StateResource::name);
    if (!m_options.createsEndpoints && !std::exchange(all->interfaceEndpoints, {}).isEmpty())
        all->unchecked.append(tr("whether instances can reach SSM (--no-endpoints)"));
    const auto obstacles = cloud::networkObstacles(*m_client, *all);
    if (!obstacles)
        return std::unexpected(obstacles.error());
    QStringList messages;
    for (const live::Obstacle &obstacle : *obstacles)
        messages.append(obstacle.message());
    if (std::ranges::contains(*obstacles, live::Obstacle::Kind::PrivateDns, &live::Obstacle::kind))
        messages.append(tr("If your own DNS points to the endpoints, run `%1`.")
                            .arg(mentionCommand({u"bootstrap"_s, u"--no-endpoints"_s})));
    if (!messages.isEmpty())
        return failure(u"bootstrap.network"_s, messages.join(u'\n'));
    return cloud::findMissing(*m_client, *all).and_then([&](aws::BootstrapInputs missing) {
        if (!m_options.createsEndpoints) {
            const auto borrowed = cloud::noteOnBorrowedEndpoints(*m_client, m_needs);
            missing.notes += borrowed.value_or(QStringList());
        }
        m_newBuckets = missing.stateBuckets;
        aws::keepManaged(missing, *all, m_state);
        reviewRoles(missing, *all);
        return dropUnusedEndpoints(missing).transform([&] { return missing; });
    });
}

void AccountSurvey::reviewRoles(aws::BootstrapInputs &planned, const aws::BootstrapInputs &all)
{
    m_roles =
        cloud::compareRoles(*m_client, all).value_or(live::Readiness()).roles.value_or(live::RoleFacts());
    for (const QString &name : all.instanceProfiles.keys()) {
        if (!planned.instanceProfiles.contains(name))
            planned.unchecked.append(
                tr("whether the existing instance profile %1 allows SSM and the project's buckets")
                    .arg(name));
    }
    const auto broad = cloud::roleObstacles(*m_client, all);
    if (!broad)
        planned.unchecked.append(
            tr("whether the instance roles can read all of Parameter Store (%1)").arg(broad.error().message));
    for (const live::Obstacle &role : broad.value_or(QList<live::Obstacle>())) {
        const bool isReplaced = planned.instanceProfiles.contains(role.resource) &&
                                role.detail.endsWith("/AmazonSSMManagedInstanceCore"_L1);
        planned.notes.append(
            isReplaced ? tr("Role %1 can read all of Parameter Store. This plan limits it to /csis/%1/, "
                            "so move the parameters that its instances need there first.")
                             .arg(role.resource)
                       : role.message());
    }
}

Result<aws::BootstrapInputs> AccountSurvey::surveyRemoval()
{
    return locateNeeds().and_then([this](aws::BootstrapInputs all) -> Result<aws::BootstrapInputs> {
        m_managed = {.name = all.name, .account = all.account, .subnet = all.subnet, .project = all.project};
        if (const Result<void> adopted = adoptTagged(all); !adopted)
            return std::unexpected(adopted.error());
        aws::keepManaged(m_managed, all, m_state);
        if (m_managed.isEmpty())
            return m_managed;
        m_removedGroup =
            m_managed.clientGroup ? cloud::findClientGroup(*m_client, all).value_or(QString()) : QString();
        return cloud::findKept(*m_client, m_managed, m_options.isShutdown);
    });
}

Result<void> AccountSurvey::dropUnusedEndpoints(aws::BootstrapInputs &planned)
{
    if (planned.interfaceEndpoints.isEmpty() || m_runtime.sessionMechanism.isEmpty() ||
        !m_needs.interfaceEndpoints.isEmpty())
        return {};
    return cloud::usersOfEndpoints(*m_client, planned.subnet).transform([&](const QStringList &users) {
        QStringList others = users;
        for (const model::Instance &instance : m_configuration->instances)
            others.removeAll(meta::instanceId(m_checkout.meta(), instance.name));
        planned.dropsEndpoints = m_options.followsInstances ? others.isEmpty() : users.isEmpty();
        if (!planned.dropsEndpoints) {
            m_keepsEndpointsForOthers = !others.isEmpty();
            m_whyEndpointsStay = tr("The endpoints are kept, because these instances have no `internet` "
                                    "yet and may use them: %1.")
                                     .arg(users.join(u", "_s));
            planned.notes.append(m_whyEndpointsStay);
            return;
        }
        planned.interfaceEndpoints.clear();
        planned.s3RouteTables.clear();
    });
}

Result<void> AccountSurvey::write(const QList<gate::GuardSanction> &allowed)
{
    m_planned.uuid = m_checkout.emitted().settings.uuid; // the survey ran before it was known
    QDir().mkpath(m_folder);
    m_lock.setStaleLockTime(0);
    if (!m_lock.tryLock())
        return failure(u"bootstrap.locked"_s,
                       tr("Cannot lock %1. Another bootstrap is running, or the directory is not writable.")
                           .arg(m_folder));
    // The files can contain decrypted values. The module is the shipped one, because older projects have no
    // copy of it.
    QFile::setPermissions(m_folder, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return files::replaceFile(m_folder + u"/.gitignore"_s, "*\n")
        .and_then([this] {
            return files::replaceFile(m_folder + u"/terraform.tfstate"_s,
                                      QJsonDocument(m_state.json).toJson(), {.mode = 0600});
        })
        .and_then(files::dataFolder)
        .and_then([this](const QString &data) {
            const QString module = QDir(data).absoluteFilePath(u"tfmodules/aws_bootstrap"_s);
            return files::replaceFile(m_folder + u"/main.tf"_s,
                                      aws::bootstrapRoot(m_planned, m_runtime, module));
        })
        .and_then([&] {
            return files::replaceFile(m_folder + u'/' + terraform::guardsFile(),
                                      gate::encodeGuards(aws::bootstrapGuards(m_planned, allowed)));
        });
}

void AccountSurvey::deleteState() const
{
    QFile::remove(m_folder + u"/terraform.tfstate"_s);
    QFile::remove(m_folder + u"/terraform.tfstate.backup"_s);
}

meta::PreparedAccount AccountSurvey::recordAfter(const meta::PreparedAccount &before, bool hasBudget) const
{
    meta::PreparedAccount after = before;
    after.unmanaged = m_needs.stateBuckets + m_needs.instanceProfiles.keys() + m_needs.serviceRoles.keys();
    for (const QString &name :
         m_planned.stateBuckets + m_planned.instanceProfiles.keys() + m_planned.serviceRoles.keys())
        after.unmanaged.removeAll(name);
    after = aws::withNeeds(after, m_needs);
    const auto leaveOut = [&](const QString &key) {
        after.settings.remove(key);
        if (before.settings.contains(key))
            after.settings.insert(key, before.settings[key]);
    };
    if (!hasBudget || (m_needs.budget && !m_planned.budget)) {
        leaveOut(u"monthly_budget"_s);
        leaveOut(u"budget_email"_s);
    }
    after.project = m_needs.project;
    if (!m_planned.uuid.isEmpty())
        after.uuid = m_planned.uuid;
    after.lendsEndpoints = m_keepsEndpointsForOthers;
    if (!m_whyEndpointsStay.isEmpty())
        after.settings.insert(u"internet"_s, listValue(m_planned.interfaceEndpoints));
    return after;
}

// A role whose policies could not be read counts as having no access.
QList<meta::Grant> AccountSurvey::lackingGrants() const
{
    meta::PreparedAccount inAws;
    for (const auto &[role, access] : m_roles.access.asKeyValueRange())
        aws::takeAccess(inAws, role, access);
    QList<meta::Grant> grants = aws::roleGrants(recordAfter({}));
    grants.removeIf([this, granted = aws::roleGrants(inAws)](const meta::Grant &grant) {
        return !m_existingRoles.contains(grant.group) || aws::coversGrant(granted, grant);
    });
    return grants;
}

QStringList AccountSurvey::newServiceRoles() const
{
    QStringList roles = m_planned.serviceRoles.keys();
    roles.removeIf([this](const QString &role) { return m_existingRoles.contains(role); });
    return roles;
}

meta::PreparedAccount AccountSurvey::settingsInAws(const meta::PreparedAccount &recorded) const
{
    meta::PreparedAccount known = recorded;
    if (recorded.isEmpty() && !managesNothing())
        known = recordAfter(recorded);
    // What the plan creates is missing, and what it leaves to others exists.
    const meta::PreparedAccount after = recordAfter(recorded);
    const QStringList roles = m_planned.instanceProfiles.keys() + m_planned.serviceRoles.keys();
    for (const QString &key : {u"state"_s, u"instance_profile"_s, u"backup"_s, u"schedule"_s}) {
        QStringList names = entriesOfListValue(after.settings.value(key));
        names.removeIf([&](const QString &name) {
            return key == "state"_L1 ? m_newBuckets.contains(name)
                                     : roles.contains(name) && !m_existingRoles.contains(name);
        });
        known.settings.remove(key);
        if (!names.isEmpty())
            known.settings.insert(key, listValue(names));
    }
    for (const QString &role : roles) {
        if (!m_existingRoles.contains(role))
            known.roles.remove(role);
    }
    if (m_lacksBudget) {
        known.settings.remove(u"monthly_budget"_s);
        known.settings.remove(u"budget_email"_s);
    }
    for (const auto &[role, access] : m_roles.access.asKeyValueRange()) {
        // A location that has left the project is no longer known to be a secret.
        if (std::ranges::none_of(recorded.roles.value(role), aws::hasEncryptedPart))
            aws::takeAccess(known, role, access);
    }
    return known;
}

} // namespace csis::runs
