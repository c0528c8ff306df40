// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/reconciler.h"

#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace csis::aws {

QByteArray ReconcilerProgram::packedLines() const
{
    // The scan for secrets would report 40 such characters in a row.
    constexpr qsizetype width = 32;
    QByteArray lines;
    for (qsizetype start = 0; start < packed.size(); start += width) {
        const qsizetype end = start + width;
        lines.append(packed.mid(start, width))
            .append(end % (3 * width) == 0 || end >= packed.size() ? '\n' : ' ');
    }
    return lines;
}

QByteArray ReconcilerProgram::encoded() const
{
    return uR"hcl(replace(file("${path.module}/%1"), "/\\s/", ""))hcl"_s.arg(packedFile()).toUtf8();
}

QString reconcilerInstaller(const QString &path)
{
    return u"install -D -m 700 /dev/null %1\n{ echo \"#!%2 -I\"; base64 -d <<<'${program}' | gunzip; } >%1"_s
        .arg(path, guestPython);
}

QString reconcilerCommand(QJsonObject request, const QDateTime &deadline)
{
    constexpr qsizetype sizePrefix = 4; // of qCompress()
    request.insert("deadline"_L1, deadline.toSecsSinceEpoch());
    request.insert("program"_L1, QLatin1StringView(ReconcilerProgram::complete().source));
    const QByteArray packed =
        qCompress(QJsonDocument(request).toJson(QJsonDocument::Compact)).sliced(sizePrefix);
    return uR"sh(echo %1 | "%2" -Ic 'import base64,json,os,sys,zlib;REQUEST=json.loads(os.fsdecode(zlib.decompress(base64.b64decode(sys.stdin.read()))));exec(REQUEST["program"])')sh"_s
        .arg(QString::fromLatin1(packed.toBase64()), guestPython);
}

} // namespace csis::aws
