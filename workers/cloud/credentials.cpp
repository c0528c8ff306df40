// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/cloud/credentials.h"

#include "core/base/remedies.h"
#include "core/base/text.h"
#include "core/live/delegatedprofiles.h"
#include "core/secrets/markers.h"
#include "workers/cloud/awscli.h"
#include "workers/cloud/say.h"
#include "workers/cloud/toolsignin.h"
#include "workers/logging/diagnosticlog.h"
#include "workers/process/command.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include <cerrno>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace csis::cloud {
namespace {

constexpr int processTimeout = 30000;
constexpr qint64 largestFile = 4 * 1024 * 1024;

std::unexpected<Error> unreadable(const QString &path, const QString &why)
{
    return failure(u"aws.file"_s, tr("%1 cannot be read: %2").arg(path, why));
}

// Nothing where no such file is. An empty device, which stands for none, is as good as one; a pipe may never end.
Result<std::optional<QByteArray>> fileText(const QString &path)
{
    struct stat kind = {};
    if (::stat(QFile::encodeName(path).constData(), &kind) != 0) {
        if (errno == ENOENT || errno == ENOTDIR)
            return std::optional<QByteArray>();
        return unreadable(path, qt_error_string(errno));
    }
    if (S_ISDIR(kind.st_mode))
        return unreadable(path, tr("it is a folder"));
    if (!S_ISREG(kind.st_mode) && !S_ISCHR(kind.st_mode))
        return unreadable(path, tr("it is not a regular file"));
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unreadable(path, file.errorString());
    QByteArray text = file.read(largestFile + 1);
    if (file.error() != QFile::NoError)
        return unreadable(path, file.errorString());
    if (text.size() > largestFile)
        return unreadable(path, tr("it is larger than any such file is"));
    return std::optional(std::move(text));
}

live::AwsKeys environmentKeys(const QProcessEnvironment &environment)
{
    return {environment.value(u"AWS_ACCESS_KEY_ID"_s), environment.value(u"AWS_SECRET_ACCESS_KEY"_s), environment.value(u"AWS_SESSION_TOKEN"_s)};
}

QString ssoFile(const AwsHome &home, const live::SignIn &way)
{
    return home.ssoCache + u'/' + live::ssoCacheFile(way.ssoName);
}

/// True when nothing in the AWS files provides credentials, so they can only come from a web identity, container or instance role.
bool usesAmbientRole(const live::AwsSettings &settings, const QString &profile)
{
    const auto ways = live::signInsOf(settings, profile);
    return !ways && ways.error().id == "aws.profile"_L1 && (profile == "default"_L1 || settings.hasProfile(profile))
        && settings.value(profile, u"source_profile"_s).isEmpty();
}

QProcessEnvironment withSettings(const live::AwsSettings &settings, const QString &profile, QProcessEnvironment environment)
{
    for (const QString &key : {u"endpoint_url"_s, u"ignore_configured_endpoint_urls"_s, u"use_fips_endpoint"_s, u"ca_bundle"_s, u"max_attempts"_s}) {
        const QString variable = u"AWS_"_s + key.toUpper();
        if (const QString value = settings.value(profile, key); !value.isEmpty() && environment.value(variable).isEmpty())
            environment.insert(variable, value);
    }
    return environment;
}

QString selectedProfile(const QProcessEnvironment &environment)
{
    for (const QString &variable : {u"AWS_PROFILE"_s, u"AWS_DEFAULT_PROFILE"_s}) {
        if (!environment.value(variable).isEmpty())
            return environment.value(variable);
    }
    return u"default"_s;
}

const char *loggedWay(const live::SignIn &way)
{
    switch (way.way) {
    case live::SignIn::Way::Keys: return "has keys";
    case live::SignIn::Way::Process: return "has a credential_process";
    case live::SignIn::Way::Role: return "assumes a role";
    case live::SignIn::Way::Sso: return "uses SSO";
    }
    std::unreachable();
}

/// Follows a profile to its keys.
class Path
{
public:
    Path(live::AwsSettings settings, AwsHome home, QString region, const QProcessEnvironment &environment, const RetryPolicy &retries,
         const std::stop_token &stop)
        : m_settings(std::move(settings)), m_home(std::move(home)), m_region(std::move(region)), m_environment(environment), m_retries(retries),
          m_stop(stop)
    {
    }

    Result<live::AwsKeys> keys(const QString &profile) const
    {
        const Result<QList<live::SignIn>> ways = live::signInsOf(m_settings, profile);
        if (!ways)
            return std::unexpected(ways.error());
        for (const live::SignIn &way : *ways)
            qCDebug(logging::cloud, "credentials: profile %s %s", logging::name(way.profile).constData(), loggedWay(way));
        Result<live::AwsKeys> keys = firstKeys(ways->last());
        for (auto way = ways->crbegin(); keys && way != ways->crend(); ++way) {
            if (way->way == live::SignIn::Way::Role)
                keys = roleKeys(*way, *keys);
        }
        return keys;
    }

private:
    // Those that the last way has, or that open its role.
    Result<live::AwsKeys> firstKeys(const live::SignIn &way) const
    {
        switch (way.way) {
        case live::SignIn::Way::Keys: return way.keys;
        case live::SignIn::Way::Process: return ofProcess(way);
        case live::SignIn::Way::Sso: return ofSso(way);
        case live::SignIn::Way::Role: break;
        }
        live::AwsKeys keys = environmentKeys(m_environment);
        if (!way.source.isEmpty())
            keys = {m_settings.value(way.profile, u"aws_access_key_id"_s), m_settings.value(way.profile, u"aws_secret_access_key"_s),
                    m_settings.value(way.profile, u"aws_session_token"_s)};
        if (!keys.isEmpty())
            return keys;
        return failure(u"aws.session"_s, way.source.isEmpty()
                                             ? tr("profile '%1' assumes its role with keys from the environment, but none are set").arg(way.profile)
                                             : tr("profile '%1' assumes its role with its own keys, but the secret key is missing").arg(way.profile));
    }

    Result<live::AwsKeys> roleKeys(const live::SignIn &way, const live::AwsKeys &own) const
    {
        const AwsClient client({own, withSettings(m_settings, way.profile, m_environment)}, m_region, m_retries);
        Result<live::AwsKeys> opened = client.stoppedBy(m_stop).assumeRole(way);
        if (!opened)
            return failure(opened.error().id, tr("profile '%1' cannot assume its role: %2").arg(way.profile, opened.error().message));
        return opened;
    }

    // The program is started without a shell, with the words as they are quoted. What it prints is never told on.
    Result<live::AwsKeys> ofProcess(const live::SignIn &way) const
    {
        const auto refuse = [&](const QString &why) {
            return failure(u"aws.session"_s, tr("profile '%1': its credential_process gave no keys (%2)").arg(way.profile, why));
        };
        QStringList words = live::splitShellWords(way.command);
        if (words.isEmpty())
            return refuse(tr("it names no program"));
        process::Command command;
        command.program = words.takeFirst();
        command.arguments = words;
        command.folder = QDir::homePath();
        command.environment = m_environment;
        const Result<process::Captured> printed = process::capture(command, processTimeout, m_stop);
        if (!printed)
            return refuse(printed.error().message);
        if (printed->exitCode != 0)
            return refuse(tr("it ended with %1").arg(printed->exitCode));
        live::AwsKeys keys = live::readProcessKeys(printed->out);
        if (keys.isEmpty())
            return refuse(tr("it printed none"));
        return keys;
    }

    Result<live::AwsKeys> ofSso(const live::SignIn &way) const
    {
        const auto renew = [&](const QString &what) {
            return failureWith(u"aws.session"_s, tr("the session of profile '%1' %2; run aws sso login --profile %1").arg(way.profile, what), {tr("Your AWS session for the profile %1 has ended.").arg(way.profile), {Remedies::signIn(way.profile)}});
        };
        const Result<std::optional<QByteArray>> cached = fileText(ssoFile(m_home, way));
        if (!cached)
            return std::unexpected(cached.error());
        const live::SsoSession session = live::readSsoSession(cached->value_or(QByteArray()));
        if (session.token.isEmpty())
            return renew(tr("has not begun"));
        const bool expired = session.expires && *session.expires <= QDateTime::currentSecsSinceEpoch();
        if (expired && session.renewsItself)
            return failure(u"aws.sign-in"_s, tr("the SSO token of profile '%1' must be refreshed, which requires the AWS CLI 2.9 or later").arg(way.profile));
        if (expired)
            return renew(tr("has ended"));
        QProcessEnvironment settings = withSettings(m_settings, way.profile, m_environment);
        settings.remove(u"AWS_ENDPOINT_URL"_s); // an emulator must not get the token
        const QString path = u"federation/credentials?role_name=%1&account_id=%2"_s.arg(QString::fromLatin1(QUrl::toPercentEncoding(way.ssoRole)),
                                                                                       QString::fromLatin1(QUrl::toPercentEncoding(way.ssoAccount)));
        const Result<net::Response> answer =
            AwsConnection({{}, settings}, way.ssoRegion, m_retries)
                .send({.service = u"sso"_s, .name = u"GetRoleCredentials"_s, .path = path, .headers = {"x-amz-sso_bearer_token: " + session.token.toUtf8()}}, m_stop);
        if (!answer)
            return std::unexpected(answer.error());
        if (answer->status == 401)
            return renew(tr("has ended"));
        const QJsonObject role = QJsonDocument::fromJson(answer->body).object()["roleCredentials"_L1].toObject();
        live::AwsKeys keys{role["accessKeyId"_L1].toString(), role["secretAccessKey"_L1].toString(), role["sessionToken"_L1].toString(),
                           role["expiration"_L1].toInteger() / 1000};
        if (answer->status != 200 || keys.isEmpty())
            return failure(u"aws.session"_s, tr("the session of profile '%1' gives no keys for role %2 of account %3 (status %4)")
                                                 .arg(way.profile, way.ssoRole, way.ssoAccount)
                                                 .arg(answer->status));
        return keys;
    }

    live::AwsSettings m_settings;
    AwsHome m_home;
    QString m_region;
    const QProcessEnvironment &m_environment;
    const RetryPolicy &m_retries;
    const std::stop_token &m_stop;
};

} // namespace

AwsHome awsHome(const QProcessEnvironment &environment)
{
    QString folder = environment.value(u"CSIS_AWS_DIR"_s);
    if (folder.isEmpty())
        folder = environment.value(u"HOME"_s, QDir::homePath()) + u"/.aws"_s;
    const auto file = [&](const QString &variable, const QString &name) {
        const QString set = environment.value(variable);
        return set.isEmpty() ? folder + u'/' + name : set;
    };
    return {file(u"AWS_CONFIG_FILE"_s, u"config"_s), file(u"AWS_SHARED_CREDENTIALS_FILE"_s, u"credentials"_s), folder + u"/sso/cache"_s};
}

Result<UserSettings> readSettings(const AwsHome &home)
{
    const Result<std::optional<QByteArray>> config = fileText(home.config);
    if (!config)
        return std::unexpected(config.error());
    const Result<std::optional<QByteArray>> credentials = fileText(home.credentials);
    if (!credentials)
        return std::unexpected(credentials.error());
    const QByteArray first = config->value_or(QByteArray());
    const QByteArray second = credentials->value_or(QByteArray());
    return UserSettings{live::readAwsSettings(first, second), sha256Hex((sha256Hex(first) + sha256Hex(second)).toLatin1())};
}

Result<void> isOpened(const model::AwsRuntime &runtime)
{
    const auto &own = runtime.credentials;
    const bool keysCount = own.profileName.isEmpty();
    for (const auto &[text, key, counts] : {std::tuple(own.profileName, "profile_name", true), std::tuple(own.accessKeyId, "access_key_id", keysCount),
                                            std::tuple(own.secretAccessKey, "secret_access_key", keysCount),
                                            std::tuple(own.sessionToken, "session_token", keysCount), std::tuple(runtime.region, "region", true)}) {
        if (counts && secrets::isMarker(text))
            return failure(u"aws.encrypted"_s, tr("cannot decrypt `%1`; set CSIS_CONFIG_IDENTITY to a matching age identity").arg(QLatin1StringView(key)));
    }
    return {};
}

QString profileOf(const model::AwsRuntime &runtime, const QProcessEnvironment &environment)
{
    if (!runtime.credentials.profileName.isEmpty())
        return runtime.credentials.profileName;
    if (!runtime.credentials.accessKeyId.isEmpty() || !environmentKeys(environment).isEmpty())
        return {};
    return selectedProfile(environment);
}

QProcessEnvironment withProfileSettings(const model::AwsRuntime &runtime, QProcessEnvironment environment)
{
    const QString &declared = runtime.credentials.profileName;
    const QString profile = declared.isEmpty() ? selectedProfile(environmentFor(runtime, environment)) : declared;
    const live::AwsSettings settings = readSettings(awsHome(environment)).value_or(UserSettings()).settings;
    return withSettings(settings, profile, std::move(environment));
}

Result<Access> accessOf(const model::AwsRuntime &runtime, const QProcessEnvironment &environment, const RetryPolicy &retries,
                        const std::stop_token &stop)
{
    if (const Result<void> opened = isOpened(runtime); !opened)
        return std::unexpected(opened.error());
    if (runtime.credentials.profileName.isEmpty() && !runtime.credentials.accessKeyId.isEmpty()) {
        qCDebug(logging::cloud, "credentials: the keys that the runtime declares");
        return Access{{runtime.credentials.accessKeyId, runtime.credentials.secretAccessKey, runtime.credentials.sessionToken}, withProfileSettings(runtime, environment)};
    }
    const QString profile = profileOf(runtime, environment);
    if (profile.isEmpty()) {
        qCDebug(logging::cloud, "credentials: the keys in the environment");
        return Access{environmentKeys(environment), withProfileSettings(runtime, environment)};
    }
    qCDebug(logging::cloud, "credentials: profile %s, chosen by %s", logging::name(profile).constData(),
            runtime.credentials.profileName.isEmpty() ? "the environment or as the default" : "the project");
    const AwsHome home = awsHome(environment);
    const Result<UserSettings> user = readSettings(home);
    if (!user)
        return std::unexpected(user.error());
    const Path path(user->settings, home, runtime.region, environment, retries, stop);
    const QString &declared = runtime.credentials.profileName;
    const bool webIdentity = declared.isEmpty() && !environment.value(u"AWS_WEB_IDENTITY_TOKEN_FILE"_s).isEmpty();
    Result<live::AwsKeys> keys = webIdentity ? failure(u"aws.sign-in"_s, tr("signing in with a web identity requires the AWS CLI 2.9 or later")) : path.keys(profile);
    const bool ambient = usesAmbientRole(user->settings, profile);
    if (!keys && (ambient || keys.error().id == "aws.sign-in"_L1) && hasAwsCli(environment)) {
        const std::optional<QString> login = live::loginRegionOf(user->settings, profile, runtime.region);
        keys = exportCredentials(declared, login.value_or(runtime.region), environment, stop);
        if (!keys && login && !stop.stop_requested())
            keys = failureWith(keys.error().id, tr("the session of profile '%1' cannot be renewed; run `%2`. Cause: %3").arg(profile, mention(Remedies::signIn(profile)), keys.error().message),
                               {tr("Your AWS session for the profile %1 has ended.").arg(profile), {Remedies::signIn(profile)}});
    } else if (!keys && ambient && !webIdentity) {
        keys.error().message += tr("; container and instance roles require the AWS CLI 2.9 or later");
    }
    if (!keys) {
        qCDebug(logging::cloud, "credentials: none (%s)", logging::identifier(keys.error().id).constData());
        return std::unexpected(keys.error());
    }
    const auto renew = [runtime, environment, retries](const std::stop_token &token) {
        return accessOf(runtime, environment, retries, token).transform([](const Access &access) { return access.keys; });
    };
    return Access{*keys, withSettings(user->settings, profile, environment), renew};
}

live::SessionState sessionOf(const QString &profile, const QProcessEnvironment &environment, qint64 now)
{
    if (profile.isEmpty()) {
        live::SessionState state;
        state.why = tr("keys carry no expiry");
        return state;
    }
    const auto untold = [&](const Error &error) {
        live::SessionState state;
        state.profile = profile;
        state.kind = live::SessionState::Kind::Unreadable;
        state.why = error.message;
        return state;
    };
    const AwsHome home = awsHome(environment);
    const Result<UserSettings> user = readSettings(home);
    if (!user)
        return untold(user.error());
    if (usesAmbientRole(user->settings, profile) && hasAwsCli(environment)) {
        live::SessionState state;
        state.profile = profile;
        state.why = tr("the AWS CLI looks for a web identity, container or instance role (no expiry readable)");
        return state;
    }
    // The session may be that of the profile whose keys open a role.
    const Result<QList<live::SignIn>> ways = live::signInsOf(user->settings, profile);
    std::optional<QByteArray> cached;
    if (ways && ways->last().way == live::SignIn::Way::Sso) {
        Result<std::optional<QByteArray>> text = fileText(ssoFile(home, ways->last()));
        if (!text)
            return untold(text.error());
        cached = std::move(*text);
    }
    return live::judgeSession(user->settings, profile, cached, now);
}

QList<live::SessionState> sessionsOf(const QList<const model::AwsRuntime *> &runtimes, const QProcessEnvironment &environment, qint64 now)
{
    QList<live::SessionState> sessions;
    for (const model::AwsRuntime *runtime : runtimes) {
        const QString profile = profileOf(*runtime, environment);
        const auto same = std::ranges::find(sessions, profile, &live::SessionState::profile);
        if (same != sessions.end()) {
            same->runtimes.append(runtime->name);
            continue;
        }
        live::SessionState state = sessionOf(profile, environment, now);
        state.runtimes = {runtime->name};
        sessions.append(state);
    }
    return sessions;
}

QStringList emptyVariables(const QProcessEnvironment &environment)
{
    QStringList names;
    for (const QString &name : {u"AWS_ACCESS_KEY_ID"_s, u"AWS_SECRET_ACCESS_KEY"_s, u"AWS_SESSION_TOKEN"_s, u"AWS_PROFILE"_s}) {
        if (environment.contains(name) && environment.value(name).isEmpty())
            names.append(name);
    }
    return names;
}

} // namespace csis::cloud
