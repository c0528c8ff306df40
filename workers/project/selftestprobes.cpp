// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/selftestprobes.h"

#include "core/base/text.h"
#include "workers/cloud/resourceactions.h"
#include "workers/files/atomic.h"
#include "workers/files/system.h"
#include "workers/process/command.h"
#include "workers/runs/planinputs.h"
#include "workers/runs/say.h"

#include <QDir>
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

Result<void> prepareUnattendedSsh(const QString &folder)
{
    Result<QString> path;
    for (const QString &program : {u"ssh-keygen"_s, u"aws"_s, u"session-manager-plugin"_s, u"ssh"_s}) {
        path = process::resolveProgram(program, QProcessEnvironment::systemEnvironment());
        if (!path)
            return failure(untestedError, tr("%1 is not installed").arg(program));
    }
    QDir().mkpath(folder);
    const QString script =
        u"#!/bin/sh\ncd %1 && exec %2 -n -oBatchMode=yes -oConnectTimeout=120 -oIdentitiesOnly=yes "
        "-oStrictHostKeyChecking=accept-new -oUserKnownHostsFile=known_hosts \"$@\"\n"_s.arg(
            shellQuote(folder), shellQuote(*path));
    return files::replaceFile(folder + u"/ssh"_s, script.toUtf8(), {.mode = 0700});
}

Result<bool> isInstanceStopped(const cloud::AwsClient &client, const QString &name)
{
    return client.machinesNamed(name).transform([](const QList<live::Machine> &found) {
        return std::ranges::contains(found, u"stopped"_s, &live::Machine::state);
    });
}

Result<QStringList> testSnapshots(const cloud::AwsClient &client, const QString &project)
{
    return client.snapshotsNamed({}).transform([&](const QList<live::Resource> &snapshots) {
        QStringList ids;
        for (const live::Resource &one : snapshots) {
            if (one.tags.values().join(u' ').contains(project))
                ids.append(one.id);
        }
        return ids;
    });
}

} // namespace csis::runs
