// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/instances/unmount.h"

#include "core/aws/volumemoves.h"
#include "core/base/placeholders.h"
#include "core/gate/receipts.h"
#include "core/operations/unmount.h"
#include "core/secrets/markers.h"
#include "core/secrets/opener.h"
#include "workers/cloud/instancecommand.h"
#include "workers/cloud/powerchange.h"
#include "workers/files/atomic.h"
#include "workers/files/diskfiles.h"
#include "workers/files/system.h"
#include "workers/instances/instanceupdater.h"
#include "workers/runs/say.h"
#include "workers/runs/target.h"

#include <QDateTime>
#include <QDir>
#include <QFile>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

using operations::UnmountReceipt;

constexpr qsizetype shownOutput = 500;
const QString confirmation = u"operator-confirmation"_s;
const QString whileStopped = u"stopped"_s;
constexpr qint64 confirmedFor = 24 * 3600; // seconds

const meta::LaunchMount *recordedMount(const meta::MetaState &meta, const QString &instance, const QString &storage)
{
    const auto record = meta.launchParams.constFind(instance);
    if (record == meta.launchParams.constEnd())
        return nullptr;
    const auto mount = std::ranges::find(record->mounts, storage, &meta::LaunchMount::storage);
    return mount == record->mounts.end() ? nullptr : &*mount;
}

// What a person said of this machine and no other, and not long ago: what was let go of then may be mounted again.
bool confirms(const UnmountReceipt &before, const UnmountReceipt &now)
{
    const QDateTime said = QDateTime::fromString(before.time, Qt::ISODate);
    return before.ok && before.method == confirmation && before.instance == now.instance && before.storage == now.storage
        && before.launchedRun == now.launchedRun && said.isValid()
        && qAbs(said.secsTo(QDateTime::fromString(now.time, Qt::ISODate))) <= confirmedFor;
}

Result<QString> openedText(const QString &text)
{
    if (!secrets::isMarker(text))
        return text;
    const files::SystemEnvironment environment;
    const files::DiskFiles disk;
    return secrets::Opener(environment, disk).open(text);
}

CommandAnswer keepReceipt(const QString &path, const UnmountReceipt &receipt, const QString &line)
{
    if (const auto written = files::replaceFile(path, receipt.encode()); !written)
        return refusal(u"unmount: "_s + written.error().message);
    return {0, {line}, {}};
}

} // namespace

CommandAnswer unmountStorage(const UnmountRequest &request, const QProcessEnvironment &environment)
{
    const Result<QString> name = gate::receiptPath(request.instance + u':' + request.storage);
    if (!name)
        return {2, {}, {tr("unmount: '%1' and '%2' are not valid instance and storage names").arg(request.instance, request.storage)}};
    Result<LoadedTree> tree = loadTree(request.tree, files::SystemClock().now());
    if (const auto failed = loadFailure(tree))
        return *failed;
    const QString path = QDir(request.workdir).absoluteFilePath(*name);
    UnmountReceipt receipt;
    receipt.instance = request.instance;
    receipt.storage = request.storage;
    receipt.mountPoint = request.mountPoint;
    receipt.launchedRun = tree->meta.launchParams.value(request.instance).launchedRun;
    receipt.time = recordTime();
    if (request.confirm) {
        receipt.ok = true;
        receipt.method = confirmation;
        receipt.confirmedBy = environment.value(u"USER"_s, environment.value(u"USERNAME"_s, u"unknown"_s));
        return keepReceipt(path, receipt, tr("unmount of %1 on %2 confirmed by %3").arg(request.mountPoint, request.instance, receipt.confirmedBy));
    }
    const std::optional<UnmountReceipt> before = UnmountReceipt::decode(files::DiskFiles().read(path).value_or(QByteArray()));
    if (before && confirms(*before, receipt)) {
        return {0, {tr("unmount of %1 on %2 was confirmed by %3 at %4").arg(request.mountPoint, request.instance, before->confirmedBy, before->time)}, {}};
    }
    if (request.recheck && before && before->ok && before->method != whileStopped)
        return {};
    if (QFile::exists(path) && !QFile::remove(path))
        return refusal(tr("unmount: %1 cannot be removed").arg(path));

    const meta::LaunchMount *mount = recordedMount(tree->meta, request.instance, request.storage);
    if (mount && mount->type == "s3"_L1) {
        receipt.ok = true;
        receipt.method = u"nothing-mounted"_s;
        return keepReceipt(path, receipt, tr("a bucket is not mounted: %1 needs no unmount for %2").arg(request.instance, request.storage));
    }
    const Result<QString> mountPoint = openedText(request.mountPoint);
    if (!mountPoint)
        return refusal(u"unmount: "_s + mountPoint.error().message);
    const Result<MachineAccess> access = environmentForTarget(*tree, environment).and_then([&](const QProcessEnvironment &target) {
        return accessTo(u"unmount"_s, *tree->configuration, request.instance, target);
    });
    if (!access)
        return refusal(access.error());
    const auto failed = [&](const QString &why) {
        const QString confirm = mentionCommand({u"unmount"_s, u"storage"_s, u"--confirm"_s, u"--instance"_s, request.instance, u"--storage"_s, request.storage,
                                             u"--mount-point"_s, request.mountPoint, u"--workdir"_s, QDir(request.workdir).absolutePath()});
        return refusal(tr("unmount of %1 on %2 failed: %3; if it is already unmounted, run `%4`").arg(request.mountPoint, request.instance, why, confirm));
    };
    Result<live::Machine> machine;
    const auto isStopped = [&] {
        machine = access->machine(tree->meta);
        return machine.transform([](const live::Machine &one) { return one.state == "stopped"_L1; });
    };
    // A recheck that waited would move the detach away from the rechecks before it.
    bool isConfirmed = request.recheck && before && before->ok;
    const auto isSettled = [&] {
        return (std::exchange(isConfirmed, false) ? isStopped() : cloud::staysStopped(access->client, isStopped)).transform([&](bool) {
            return machine->state != "pending"_L1 && machine->state != "stopping"_L1;
        });
    };
    if (const Result<void> settled = cloud::waitUntil(access->client, {.limit = std::chrono::minutes(15)}, isSettled); !settled)
        return failed(settled.error().message);
    const bool isDroppedAtBoot = machine->state == "stopped"_L1 && aws::updatesMountsAtBoot(*tree->configuration, tree->meta, request.instance);
    if (machine->state != "running"_L1 && !isDroppedAtBoot)
        return failed(tr("the instance is %1").arg(machine->state));
    meta::LaunchMount opened = mount ? *mount : meta::LaunchMount();
    opened.mountPoint = *mountPoint;
    const meta::Resources resources(tree->meta);
    const QString id = resources.find(u"storages"_s, request.storage).id;
    // If the storage stays declared after all, the next apply must mount it again.
    if (meta::InstanceContents contents = resources.find(u"instances"_s, request.instance).contents; contents.fileSystems.remove(request.storage)) {
        contents.report.disks.remove(request.storage);
        if (const Result<void> recorded = recordContents(*tree, request.instance, contents); !recorded)
            return refusal(u"unmount: "_s + recorded.error().message);
    }
    if (isDroppedAtBoot) {
        receipt.ok = true;
        receipt.method = whileStopped;
        return keepReceipt(path, receipt, tr("%1 is stopped, and updates its mounts when it starts").arg(request.instance));
    }
    const auto script = [&](const QDateTime &deadline) { return operations::unmountScript(opened, id, deadline); };
    const Result<live::Invocation> answer = cloud::runOnInstance(
        access->client, {request.instance, machine->id, script, request.timeout, u"unmount %1 of %2"_s.arg(request.storage, request.instance), request.progress});
    if (!answer) {
        CommandAnswer refused = failed(answer.error().message);
        refused.advice.remedies = answer.error().advice.remedies;
        return refused;
    }
    receipt.ok = answer->isGood() && operations::saysUnmounted(answer->out, *mountPoint);
    receipt.method = tree->target == Target::Sandbox ? u"simulated"_s : u"session"_s;
    receipt.runtime = access->runtime->name;
    receipt.exitStatus = answer->exit;
    receipt.output = (answer->out + answer->err).trimmed();
    if (*mountPoint != request.mountPoint)
        receipt.output.replace(*mountPoint, u"***"_s);
    CommandAnswer kept = keepReceipt(path, receipt, tr("unmounted %1 on %2").arg(request.mountPoint, request.instance));
    if (receipt.ok || kept.exit != 0)
        return kept;
    return refusal(u"unmount of %1 on %2 failed (exit %3): %4"_s.arg(request.mountPoint, request.instance).arg(answer->exit).arg(receipt.output.right(shownOutput)));
}

} // namespace csis::runs
