// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/accounts.h"

#include "core/base/text.h"
#include "core/config/runtimes.h"
#include "core/rules/rules.h"
#include "workers/cloud/launchsources.h"
#include "workers/cloud/lookups.h"
#include "workers/cloud/obstacles.h"
#include "workers/cloud/readinesscheck.h"
#include "workers/cloud/say.h"
#include "workers/cloud/sharedanswers.h"
#include "workers/files/atomic.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr int ownerOnly = 0600;

// Kept under whatever decides whose answer it is: what the user's files say now, and of keys the id.
Result<QString> keptFile(const model::AwsRuntime &runtime, const aws::BootstrapInputs &needs, const QStringList &sourceIds, const QProcessEnvironment &environment,
                         const QString &folder)
{
    if (const Result<void> opened = isOpened(runtime); !opened)
        return std::unexpected(opened.error());
    const QString profile = profileOf(runtime, environment);
    const QString keyId = profile.isEmpty() && !runtime.credentials.accessKeyId.isEmpty() ? runtime.credentials.accessKeyId
                                                                                          : environment.value(u"AWS_ACCESS_KEY_ID"_s);
    UserSettings user;
    if (!profile.isEmpty()) {
        Result<UserSettings> read = readSettings(awsHome(environment));
        if (!read)
            return std::unexpected(read.error());
        user = std::move(*read);
    }
    const QString endpoint = AwsConnection({{}, withProfileSettings(runtime, environment)}, runtime.region).urlOf({.service = u"ec2"_s}).value_or(QString());
    QStringList launches = sourceIds + needs.stateBuckets + needs.serviceRoles.keys();
    for (const aws::InstanceNeeds &instance : needs.instances)
        launches.append(instance.machineType + (instance.hasFixedAddress ? u'=' : instance.internet ? u'+' : u'-'));
    const QString whose = QStringList{launches.join(u' '), runtime.region, profile, keyId + environment.value(u"AWS_ROLE_ARN"_s), user.digest, endpoint, needs.subnet,
                                      needs.usesEfs ? u"efs"_s : QString(), (needs.interfaceEndpoints + needs.instanceProfiles.keys()).join(u' ')}.join(u'\n');
    const QString base =
        folder.isEmpty() ? QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) + u"/csis-studio/accounts"_s : folder;
    return base + u'/' + sha256Hex(whose.toUtf8()) + u".json"_s;
}

// Keys change, and the name of what is kept with them: what is too old to be used is not left to gather.
void dropOld(const QString &folder, qint64 oldest)
{
    const QDateTime limit = QDateTime::currentDateTimeUtc().addSecs(-oldest);
    for (const QFileInfo &one : QDir(folder).entryInfoList({u"*.json"_s}, QDir::Files)) {
        if (one.lastModified() < limit)
            QFile::remove(one.filePath());
    }
}

std::optional<live::AccountFacts> kept(const QString &path, const LookOptions &options, qint64 now)
{
    QFile file(path);
    if (options.refresh || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const Result<live::AccountFacts> facts = live::decodeFacts(file.readAll());
    const bool young = facts && facts->asked <= now && now - facts->asked <= options.oldest;
    return young ? std::optional(*facts) : std::nullopt;
}

live::AccountFacts unanswered(const model::AwsRuntime &runtime, const Error &error, qint64 asked)
{
    live::AccountFacts facts;
    facts.region = runtime.region;
    facts.profile = runtime.credentials.profileName;
    facts.asked = asked;
    facts.identity = std::unexpected(error);
    facts.vpcs = std::unexpected(error);
    facts.subnets = std::unexpected(error);
    facts.groups = std::unexpected(error);
    facts.zones = std::unexpected(error);
    return facts;
}

Result<live::CallerIdentity> identityOf(const AwsClient &client, const model::AwsRuntime &runtime, const QProcessEnvironment &environment)
{
    Result<live::CallerIdentity> identity = client.callerIdentity();
    const QString profile = profileOf(runtime, environment);
    if (!identity && identity.error().id == "aws.session"_L1 && !profile.isEmpty())
        return failure(identity.error().id, identity.error().message + tr("; renew the session or the keys of profile '%1'").arg(profile));
    return identity;
}

bool isRefuted(const config::Configuration &configuration, const model::AwsRuntime &runtime, const live::AccountFacts &facts)
{
    const live::AccountLook look{{{runtime.name, facts}}, facts.asked};
    return hasErrors(rules::judgeAccount(configuration, look));
}

} // namespace

Result<AwsClient> clientOf(const model::AwsRuntime &runtime, const QProcessEnvironment &environment, const RetryPolicy &retries,
                           const std::stop_token &stop)
{
    const model::AwsCredentials &own = runtime.credentials;
    const QStringList who = QStringList{runtime.region, own.profileName, own.accessKeyId, own.secretAccessKey, own.sessionToken} + environment.toStringList();
    const Result<Access> access =
        SharedAnswers::signIn(who.join(u'\n'), stop, [&](const std::stop_token &token) { return accessOf(runtime, environment, retries, token); });
    if (!access)
        return std::unexpected(access.error());
    if (access->keys.isEmpty())
        return failure(u"aws.session"_s, tr("there are no credentials"));
    return AwsClient(*access, runtime.region, retries).stoppedBy(stop);
}

live::AccountFacts askAccount(const model::AwsRuntime &runtime, const QProcessEnvironment &environment, const LookOptions &options,
                              const std::stop_token &stop, const aws::BootstrapInputs &needs)
{
    const qint64 asked = options.now ? options.now : QDateTime::currentSecsSinceEpoch();
    const auto none = [&](const Error &error) { return unanswered(runtime, error, asked); };
    const Result<AwsClient> made = clientOf(runtime, environment, options.retries, stop);
    if (!made)
        return none(made.error());
    const AwsClient &client = *made;
    live::AccountFacts facts;
    facts.region = runtime.region;
    facts.profile = runtime.credentials.profileName;
    facts.asked = asked;
    facts.identity = identityOf(client, runtime, environment);
    // Who is not known, cannot be reached or was called off gets no further question.
    if (!facts.identity && facts.identity.error().id != "aws.fault"_L1)
        return none(facts.identity.error());
    facts.vpcs = client.vpcs();
    facts.subnets = client.subnets();
    facts.groups = client.securityGroups();
    facts.zones = client.zones();
    aws::BootstrapInputs located = needs;
    located.account = facts.identity ? facts.identity->account : QString();
    if (!stop.stop_requested() && needs.subnet == "default"_L1)
        located.subnet = defaultSubnetId(client, runtime).value_or(QString());
    if (!stop.stop_requested() && live::presenceOf(facts.subnets, located.subnet) == live::Presence::There) {
        facts.networkObstacles = networkObstacles(client, located);
        facts.roleObstacles = roleObstacles(client, needs);
        facts.readiness = checkReadiness(client, located);
    }
    return facts;
}

Result<live::CallerIdentity> askIdentity(const model::AwsRuntime &runtime, const QProcessEnvironment &environment, const RetryPolicy &retries,
                                         const std::stop_token &stop)
{
    const Result<AwsClient> client = clientOf(runtime, environment, retries, stop);
    return client ? identityOf(*client, runtime, environment) : std::unexpected(client.error());
}

live::AccountLook noLook(const config::Configuration &configuration, const Error &why)
{
    live::AccountLook look;
    look.now = QDateTime::currentSecsSinceEpoch();
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration))
        look.runtimes.insert(runtime->name, unanswered(*runtime, why, look.now));
    return look;
}

live::AccountLook lookAtAccounts(const config::Configuration &configuration, const QProcessEnvironment &environment,
                                 const LookOptions &options, const std::stop_token &stop)
{
    live::AccountLook look;
    LookOptions own = options;
    own.now = options.now ? options.now : QDateTime::currentSecsSinceEpoch();
    look.now = own.now;
    const QList<lifecycle::LaunchSource> sources = lifecycle::launchSources(configuration, options.meta);
    QMap<QString, Result<live::UnusableSources>> absent;
    QMap<QString, live::AccountFacts> answered; // runtimes that sign in alike are asked once
    for (const model::AwsRuntime *runtime : config::awsRuntimes(configuration)) {
        const aws::BootstrapInputs needs = aws::bootstrapNeeds(configuration, *runtime);
        QStringList sourceIds;
        for (const lifecycle::LaunchSource &source : sources) {
            if (source.runtime == runtime->name)
                sourceIds.append(source.id + source.architecture);
        }
        const Result<QString> file = keptFile(*runtime, needs, sourceIds, environment, own.cacheFolder);
        if (!file) {
            look.runtimes.insert(runtime->name, unanswered(*runtime, file.error(), own.now));
            continue;
        }
        const QString &path = *file;
        std::optional<live::AccountFacts> facts = answered.contains(path) ? std::optional(answered.value(path)) : kept(path, own, own.now);
        if (facts)
            facts->profile = runtime->credentials.profileName; // another tree may have named it another way
        if (!facts || (!answered.contains(path) && isRefuted(configuration, *runtime, *facts))) {
            facts = askAccount(*runtime, environment, own, stop, needs);
            if (facts->identity && !sourceIds.isEmpty())
                absent.insert(path, clientOf(*runtime, environment, own.retries, stop).and_then([&](const AwsClient &client) {
                    return unusableSources(client, sources, runtime->name);
                }));
            // What cannot be kept is asked again, no more.
            const auto isClear = [](const Result<QList<live::Obstacle>> &obstacles) { return obstacles && obstacles->isEmpty(); };
            if (facts->isComplete() && isClear(facts->networkObstacles) && isClear(facts->roleObstacles) && facts->readiness.shortfalls.isEmpty()
                && absent.value(path).value_or(live::UnusableSources()).isEmpty()) {
                static_cast<void>(files::replaceFile(path, live::encodeFacts(*facts), {.root = {}, .mode = ownerOnly}));
                dropOld(QFileInfo(path).path(), own.oldest);
            }
            answered.insert(path, *facts);
        }
        look.runtimes.insert(runtime->name, *facts);
        if (absent.contains(path))
            look.unusableSources.insert(runtime->name, absent[path]);
    }
    return look;
}

} // namespace csis::cloud
