// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/sshconfig.h"

#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/instances/connect.h"
#include "workers/instances/instancefinder.h"
#include "workers/runs/say.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

constexpr auto sshConfigHeading = "# Written by `cs-image-system ssh-config`, which replaces this file."_L1;

// ssh cannot escape patterns, line breaks or ${VARIABLES}, so a value that has one is rejected.
Result<QString> hostEntry(const SshConfigRequest &request, const FoundInstance &found)
{
    static const QRegularExpression word(uR"(\A\w[\w.@-]*\z)"_s);
    static const QRegularExpression unquotable(uR"([\x00-\x1f"\\]|\$\{)"_s);
    const QString host = request.prefix + found.access.instance->name;
    const QString proxy = sshProxyCommand(*found.access.runtime, found.machine.id);
    for (const QString &value : {host, request.user, found.machine.id}) {
        if (!word.match(value).hasMatch())
            return failure(
                u"ssh-config.value"_s,
                tr("ssh-config: '%1' is not a valid name; use letters, digits and _ . @ -").arg(value));
    }
    for (const QString &value : {request.identityFile, proxy}) {
        if (value.contains(unquotable))
            return failure(u"ssh-config.value"_s, tr("ssh-config: a key file or profile cannot have control "
                                                     "characters, \", \\ or ${ in its name: %1")
                                                      .arg(value));
    }
    QString entry = u"\nHost %1\n    HostName %2\n    User %3\n    ProxyCommand %4"_s.arg(
        host, found.machine.id, request.user, proxy);
    entry += u"\n    ServerAliveInterval 60"_s;
    if (!request.identityFile.isEmpty())
        entry += u"\n    IdentityFile \"%1\"\n    IdentitiesOnly yes"_s.arg(
            QString(request.identityFile).replace(u'%', u"%%"_s));
    return entry;
}

Result<void> saveEntries(const QString &path, const QString &text)
{
    if (QFileInfo::exists(path) &&
        !files::DiskFiles().read(path).value_or(QByteArray()).startsWith(sshConfigHeading))
        return failure(
            u"ssh-config.foreign"_s,
            tr("%1 was not written by this command, so it is kept. Choose a new file with --out.").arg(path));
    return files::replaceFile(path, (text + u'\n').toUtf8(), {.mode = 0600});
}

} // namespace

CommandAnswer writeSshConfig(const SshConfigRequest &request)
{
    if (request.tree.target == Target::Sandbox)
        return refusal(tr("%1: instances in the sandbox are simulated, so there is nothing to log in to")
                           .arg(u"ssh-config"_s));
    const Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    InstanceFinder finder(u"ssh-config"_s, *tree, SessionUse::Required);
    QStringList entries{sshConfigHeading};
    QStringList notes;
    for (const model::Instance &instance : tree->configuration->instances) {
        const Result<FoundInstance> found = finder.find(instance.name);
        // Any other error, such as an expired sign-in, must not replace working entries.
        static const QStringList skipped{u"machine.not-launched"_s, u"machine.absent"_s,
                                         u"machine.session"_s};
        if (!found && skipped.contains(found.error().id)) {
            notes.append(found.error().message);
            continue;
        }
        const Result<QString> entry = found.and_then(std::bind_front(hostEntry, std::cref(request)));
        if (!entry)
            return refusal(entry.error().message);
        entries.append(*entry);
        if (const model::AwsRuntime &runtime = *found->access.runtime;
            runtime.credentials.profileName.isEmpty())
            notes.append(tr("ssh-config: runtime '%1' names no profile, so ssh uses the AWS credentials of "
                            "its own environment")
                             .arg(runtime.name));
    }
    notes.removeDuplicates();
    if (entries.size() == 1)
        return {1, {}, notes << tr("ssh-config: there is no instance to log in to, so nothing was written")};
    if (request.file.isEmpty())
        return {0, entries, notes};
    if (const Result<void> saved = saveEntries(request.file, entries.join(u'\n')); !saved)
        return refusal(u"ssh-config: "_s + saved.error().message);
    return {0,
            {tr("Wrote %1. Add this line once at the top of ~/.ssh/config:").arg(request.file),
             u"Include \"%1\""_s.arg(request.file)},
            notes};
}

} // namespace csis::runs
