// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/live/delegatedprofiles.h"

using namespace Qt::StringLiterals;

namespace csis::live {

QStringList profilesNeedingCli(const AwsSettings &settings)
{
    QStringList names;
    for (const auto &[name, section] : settings.profiles.asKeyValueRange()) {
        const bool hasKeys = !settings.value(name, u"aws_access_key_id"_s).isEmpty();
        if (section.contains(u"role_arn"_s) ? section.contains(u"mfa_serial"_s)
                                            : section.contains(u"login_session"_s) && !hasKeys)
            names.append(name);
    }
    return names;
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
        if (command.isEmpty() || !signInKeys.contains(line.left(line.indexOf('=')).trimmed().toLower()))
            lines.append(line);
        if (isHeading && !command.isEmpty())
            lines.append("credential_process = " + command.toUtf8());
    }
    return lines.join('\n');
}

} // namespace csis::live
