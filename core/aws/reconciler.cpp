// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/reconciler.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// cloud-init needs one of these. RHEL 8 has only the second.
constexpr auto guestPython = "$(command -v /usr/bin/python3 || echo /usr/libexec/platform-python)"_L1;

QString withUnpacked(QLatin1StringView function, QLatin1StringView program)
{
    return uR"sh("%1" -Ic 'import base64,lzma,sys;%2(lzma.decompress(base64.b85decode("%3".replace(".","{"))))')sh"_s
        .arg(guestPython, function, program);
}

} // namespace

QString reconcilerInstaller(QLatin1StringView program)
{
    return u"install -D -m 700 /dev/null %1\n{ echo \"#!%2 -I\"; %3; } >%1"_s.arg(
        reconcilerPath, guestPython, withUnpacked("sys.stdout.buffer.write"_L1, program));
}

QString reconcilerCommand(QJsonObject request, const QDateTime &deadline)
{
    constexpr qsizetype sizePrefix = 4; // of qCompress()
    request.insert("deadline"_L1, deadline.toSecsSinceEpoch());
    const QByteArray packed =
        qCompress(QJsonDocument(request).toJson(QJsonDocument::Compact)).sliced(sizePrefix);
    return u"echo %1 | %2"_s.arg(QString::fromLatin1(packed.toBase64()),
                                 withUnpacked("exec"_L1, requestProgram));
}

} // namespace csis::aws
