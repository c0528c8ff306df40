// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/selftestprobes.h"

#include "workers/cloud/resourceactions.h"
#include "workers/files/system.h"
#include "workers/process/command.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QFileInfo>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr int probeTimeoutMs = 120'000;

} // namespace

QString createTestKey(const QString &file)
{
    const auto created = process::output(
        {u"ssh-keygen"_s,
         {u"-q"_s, u"-t"_s, u"ed25519"_s, u"-N"_s, u""_s, u"-C"_s, u"self-test"_s, u"-f"_s, file},
         QFileInfo(file).path()},
        probeTimeoutMs, u"self-test.key"_s);
    return created ? QString::fromLatin1(contentsOf(file + u".pub"_s)).trimmed() : QString();
}

Result<void> requireLoginTools()
{
    for (const QString &program : {u"ssh-keygen"_s, u"ssh"_s, u"aws"_s, u"session-manager-plugin"_s}) {
        if (!process::resolveProgram(program, QProcessEnvironment::systemEnvironment()))
            return failure(untestedError, tr("%1 is not installed").arg(program));
    }
    return {};
}

Result<void> logInAs(const QString &user, const QString &host, const QString &config)
{
    const QStringList arguments{u"-F"_s,
                                config,
                                u"-oBatchMode=yes"_s,
                                u"-oStrictHostKeyChecking=accept-new"_s,
                                u"-oUserKnownHostsFile=known_hosts"_s,
                                host,
                                u"id -un"_s};
    return process::output({u"ssh"_s, arguments, QFileInfo(config).path()}, probeTimeoutMs,
                           u"self-test.login"_s)
        .and_then([&](const QByteArray &printed) -> Result<void> {
            if (const QString account = QString::fromUtf8(printed).trimmed(); account != user)
                return failure(u"self-test.login"_s,
                               tr("logged in as '%1' instead of %2").arg(account, user));
            return {};
        });
}

Result<bool> isInstanceStopped(const cloud::AwsClient &client, const QString &name)
{
    return client.machinesNamed(name).transform([](const QList<live::Machine> &found) {
        return std::ranges::contains(found, u"stopped"_s, &live::Machine::state);
    });
}

Result<void> deleteTestSnapshots(const cloud::AwsClient &client, const QString &project)
{
    return client.snapshotsNamed({}).and_then([&](const QList<live::Resource> &snapshots) -> Result<void> {
        for (const live::Resource &one : snapshots) {
            if (!one.tags.values().join(u' ').contains(project))
                continue;
            if (Result<void> deleted = cloud::deleteSnapshot(client, one.id); !deleted)
                return deleted;
        }
        return {};
    });
}

} // namespace csis::runs
