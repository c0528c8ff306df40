// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/unmount.h"

#include "core/base/jsontext.h"
#include "core/base/text.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

constexpr qsizetype keptOutput = 2000;

} // namespace

QString unmountScript(const QString &mountPoint, const QString &type)
{
    const QString lazily = type == "efs"_L1 ? u" || umount -l \"$MP\""_s : QString();
    const QString unmounted = shellQuote(u"unmounted: "_s + mountPoint);
    const QString mounted = shellQuote(u"still mounted: "_s + mountPoint);
    return QStringList{u"set -u"_s,
                       u"MP="_s + shellQuote(mountPoint),
                       u"export MP"_s,
                       u"if findmnt -rn \"$MP\" >/dev/null 2>&1; then"_s,
                       u"  sync"_s,
                       u"  if ! umount \"$MP\"; then"_s,
                       u"    fuser -k -TERM -m \"$MP\" >&2; sleep 2; fuser -k -m \"$MP\" >&2; sleep 1"_s,
                       u"    umount \"$MP\""_s + lazily,
                       u"  fi"_s,
                       u"fi"_s,
                       u"if ! findmnt -rn \"$MP\" >/dev/null 2>&1; then"_s,
                       u"  cp -p /etc/fstab /etc/fstab.csis && awk '$2 != ENVIRON[\"MP\"]' /etc/fstab > /etc/fstab.csis && mv /etc/fstab.csis /etc/fstab"_s,
                       u"  rmdir \"$MP\" 2>/dev/null"_s,
                       u"fi"_s,
                       u"! findmnt -rn \"$MP\" >/dev/null 2>&1 && echo %1 || echo %2"_s.arg(unmounted, mounted),
                       u"! findmnt -rn \"$MP\" >/dev/null 2>&1"_s}
               .join(u'\n')
        + u'\n';
}

bool saysUnmounted(const QString &output, const QString &mountPoint)
{
    return output.split(u'\n').contains(u"unmounted: "_s + mountPoint);
}

QByteArray UnmountReceipt::encode() const
{
    QJsonObject object{{u"instance"_s, instance}, {u"storage"_s, storage}, {u"mount_point"_s, mountPoint}, {u"launched_run"_s, launchedRun},
                       {u"time"_s, time},         {u"ok"_s, ok},           {u"method"_s, method}};
    if (!confirmedBy.isEmpty())
        object.insert(u"confirmed_by"_s, confirmedBy);
    if (method == "session"_L1) {
        object.insert(u"runtime"_s, runtime);
        object.insert(u"exit_status"_s, exitStatus);
        object.insert(u"output"_s, output.right(keptOutput));
    }
    return prettyJson(object);
}

std::optional<UnmountReceipt> UnmountReceipt::decode(const QByteArray &json)
{
    const QJsonObject object = QJsonDocument::fromJson(json).object();
    if (object.isEmpty())
        return std::nullopt;
    UnmountReceipt receipt;
    receipt.instance = object["instance"_L1].toString();
    receipt.storage = object["storage"_L1].toString();
    receipt.mountPoint = object["mount_point"_L1].toString();
    receipt.launchedRun = object["launched_run"_L1].toString();
    receipt.time = object["time"_L1].toString();
    receipt.ok = object["ok"_L1].toBool();
    receipt.method = object["method"_L1].toString();
    receipt.confirmedBy = object["confirmed_by"_L1].toString();
    receipt.runtime = object["runtime"_L1].toString();
    receipt.exitStatus = object["exit_status"_L1].toInt();
    receipt.output = object["output"_L1].toString();
    return receipt;
}

} // namespace csis::operations
