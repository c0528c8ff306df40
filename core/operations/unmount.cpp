// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/operations/unmount.h"

#include "core/aws/reconciler.h"
#include "core/aws/scriptpart.h"
#include "core/base/text.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::operations {
namespace {

constexpr qsizetype keptOutput = 2000;

} // namespace

QString unmountScript(const meta::LaunchMount &mount, const QString &id, const QDateTime &deadline)
{
    const auto word = [](const QString &text) { return text.isEmpty() ? u"-"_s : text; };
    const QString entry = aws::oneLine(u"mount %1 %2 %3 - - %4"_s.arg(word(mount.type), word(id), word(mount.device), mount.mountPoint));
    const QJsonObject request{{u"action"_s, u"unmount"_s}, {u"mounts"_s, entry.normalized(QString::NormalizationForm_C)}};
    return u"%1 && echo %2 || { echo %3; exit 1; }\n"_s.arg(aws::reconcilerCommand(request, deadline), shellQuote(u"unmounted: "_s + mount.mountPoint),
                                                         shellQuote(u"still mounted: "_s + mount.mountPoint));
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
    return QJsonDocument(object).toJson();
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
