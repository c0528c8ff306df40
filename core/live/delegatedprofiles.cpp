// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/delegatedprofiles.h"

using namespace Qt::StringLiterals;

namespace csis::live {

QStringList profilesNeedingCli(const AwsSettings &settings, SsoSessions sessions)
{
    QStringList names;
    for (const auto &[name, section] : settings.profiles.asKeyValueRange()) {
        const bool hasKeys = !settings.value(name, u"aws_access_key_id"_s).isEmpty();
        const bool hasSession = section.contains(u"login_session"_s) ||
                                (sessions == SsoSessions::Unsupported && section.contains(u"sso_session"_s));
        if (section.contains(u"role_arn"_s) ? section.contains(u"mfa_serial"_s) : hasSession && !hasKeys)
            names.append(name);
    }
    return names;
}

QString signInProfileOf(const AwsSettings &settings, const QString &profile)
{
    QStringList chain{profile};
    for (;;) {
        const QString source = settings.value(chain.last(), u"source_profile"_s);
        if (source.isEmpty() || chain.contains(source))
            return chain.last();
        chain.append(source);
    }
}

std::optional<QString> loginRegionOf(const AwsSettings &settings, const QString &profile,
                                     const QString &fallback)
{
    const QString source = signInProfileOf(settings, profile);
    if (settings.value(source, u"login_session"_s).isEmpty())
        return std::nullopt;
    const QString region = settings.value(source, u"region"_s);
    return region.isEmpty() ? fallback : region;
}

QByteArray withCredentialProcesses(const QByteArray &config, const QMap<QString, QString> &commandByProfile)
{
    static const QByteArrayList signInKeys{"login_session",    "role_arn",          "source_profile",
                                           "mfa_serial",       "credential_source", "external_id",
                                           "duration_seconds", "role_session_name", "credential_process"};
    QByteArrayList lines;
    QString command;
    for (const QByteArray &line : config.split('\n')) {
        const bool isHeading = line.trimmed().startsWith('[');
        if (isHeading)
            command = commandByProfile.value(readAwsSettings(line, {}).profiles.keys().value(0));
        const QByteArray key = line.left(line.indexOf('=')).trimmed().toLower();
        if (command.isEmpty() || !(signInKeys.contains(key) || key.startsWith("sso_")))
            lines.append(line);
        if (isHeading && !command.isEmpty())
            lines.append("credential_process = " + command.toUtf8());
    }
    return lines.join('\n');
}

} // namespace csis::live
