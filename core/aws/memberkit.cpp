// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/memberkit.h"

#include "core/base/text.h"

#include <QResource>

using namespace Qt::StringLiterals;

// Q_INIT_RESOURCE does not work inside a namespace.
static QString kitTemplate(const QString &name)
{
    Q_INIT_RESOURCE(memberkit);
    return QString::fromUtf8(QResource(u":/aws/memberkit/"_s + name).uncompressedData());
}

namespace csis::aws {
namespace {

// A script has one line that starts with `# HOSTS`, which becomes its table of hosts.
QByteArray kitScript(const QString &name, const QStringList &rows)
{
    QStringList lines = kitTemplate(name).split(u'\n');
    for (QString &line : lines) {
        if (line.trimmed().startsWith("# HOSTS"_L1))
            line = rows.join(u'\n');
    }
    return lines.join(u'\n').toUtf8();
}

} // namespace

Result<QList<KitFile>> memberKit(const QList<SshHost> &hosts)
{
    QStringList posixEntries{SshHost::heading};
    QStringList windowsEntries{SshHost::heading};
    QStringList posixRows;
    QStringList windowsRows;
    QStringList summary;
    for (const SshHost &host : hosts) {
        const Result<QString> posix = host.portableEntry(ClientSystem::Posix);
        const Result<QString> windows = host.portableEntry(ClientSystem::Windows);
        if (!posix || !windows)
            return std::unexpected(posix ? windows.error() : posix.error());
        posixEntries.append(*posix);
        windowsEntries.append(*windows);
        const auto &[project, nameTag, region, profile] = host.lookup;
        posixRows.append(u"    \"$1\""_s);
        windowsRows.append(u"    New-Machine"_s);
        for (const QString &value : {host.alias, project, nameTag, region, profile}) {
            posixRows.last() += u' ' + shellQuote(value);
            windowsRows.last() += u' ' + powerShellQuote(value);
        }
        summary.append(u"    %1 (%2, %3)"_s.arg(host.alias, region,
                                                profile.isEmpty() ? u"your default AWS profile"_s
                                                                  : u"AWS profile "_s + profile));
    }
    const QString instructions =
        kitTemplate(u"README.txt"_s).arg(hosts.first().user, summary.join(u'\n'), hosts.first().alias);
    // Without a byte order mark, Windows PowerShell does not read a script as UTF-8.
    return QList<KitFile>{{u"README.txt"_s, instructions.toUtf8()},
                          {u"instances.sh"_s, kitScript(u"instances.sh"_s, posixRows), true},
                          {u"instances.ps1"_s, "\xef\xbb\xbf" + kitScript(u"instances.ps1"_s, windowsRows)},
                          {u"ssh_config"_s, (posixEntries.join(u'\n') + u'\n').toUtf8()},
                          {u"ssh_config_windows"_s, (windowsEntries.join(u'\n') + u'\n').toUtf8()}};
}

} // namespace csis::aws
