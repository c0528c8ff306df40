// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/firstboot.h"

#include "core/base/text.h"

#include <ranges>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

constexpr auto agentCommand = "amazon-ssm-agent"_L1;

QString agentSource(const QString &osType, const QString &region)
{
    if (osType == "amazon"_L1)
        return agentCommand;
    return u"https://s3.%1.amazonaws.com%2/amazon-ssm-%1/latest/%3_{arch}/amazon-ssm-agent.%4"_s.arg(
        region, region.startsWith("cn-"_L1) ? u".cn"_s : QString(),
        usesApt(osType) ? u"debian"_s : u"linux"_s, usesApt(osType) ? u"deb"_s : u"rpm"_s);
}

QString installCommands(const Prerequisite &program)
{
    const QString enable = program.command == agentCommand
                               ? u"\nsystemctl enable --now --no-block amazon-ssm-agent"_s
                               : QString();
    if (!program.source.contains("://"_L1))
        return u"need %1 %2%3"_s.arg(program.command, program.source, enable);
    const QString url =
        singleQuoted(program.source)
            .replace("{machine}"_L1, uR"sh('"$(uname -m)"')sh"_s)
            .replace("{arch}"_L1, uR"sh('"$(uname -m | sed 's/x86_64/amd64/;s/aarch64/arm64/')"')sh"_s);
    const QString file = u"/root/%1.%2"_s.arg(program.command, program.source.section(u'.', -1));
    const QString install =
        file.endsWith(".zip"_L1)
            ? u"(cd /root && unzip -qo aws.zip && aws/install -u -b /usr/bin && rm -r aws aws.zip) || fail 'cannot install the AWS CLI'"_s
            : u"need %1 %2"_s.arg(program.command, file);
    return uR"sh(if ! command -v %1 >/dev/null && [ ! -d /snap/%1 ]; then
need curl curl
curl -fsS --retry 5 -o %2 %3 || fail 'cannot download %1'
%4%5
fi)sh"_s.arg(program.command, file, url, install, enable);
}

} // namespace

bool usesApt(const QString &osType)
{
    return osType == "debian"_L1 || osType == "ubuntu"_L1;
}

QList<Prerequisite> prerequisites(const QString &osType, const QStringList &storageTypes,
                                  const QString &agentRegion)
{
    QList<Prerequisite> programs;
    if (osType == detectedOs) {
        programs = prerequisites(u"ubuntu"_s, storageTypes, agentRegion);
        const QList<Prerequisite> withDnf = prerequisites(u"rhel"_s, storageTypes, agentRegion);
        for (auto [program, other] : std::views::zip(programs, withDnf)) {
            if (program.source != other.source)
                program.source += u'|' + other.source;
        }
        return programs;
    }
    if (!agentRegion.isEmpty())
        programs.append({agentCommand, agentSource(osType, agentRegion)});
    programs.append({u"sudo"_s, u"sudo"_s});
    const bool ebs = storageTypes.contains("ebs"_L1);
    const bool efs = storageTypes.contains("efs"_L1);
    const bool nfs = efs || storageTypes.contains("nfs"_L1);
    if (ebs || nfs)
        programs << Prerequisite{u"chattr"_s, u"e2fsprogs"_s} << Prerequisite{u"fuser"_s, u"psmisc"_s};
    if (ebs)
        programs.append({u"mkfs.xfs"_s, u"xfsprogs"_s});
    if (nfs)
        programs.append({u"mount.nfs4"_s, usesApt(osType) ? u"nfs-common"_s : u"nfs-utils"_s});
    if (efs)
        programs.append({u"mount.efs"_s, u"amazon-efs-utils"_s});
    if (!storageTypes.contains("s3"_L1))
        return programs;
    if (osType == "amazon"_L1 || osType == "debian"_L1)
        return programs << Prerequisite{u"aws"_s, u"awscli"_s};
    return programs << Prerequisite{u"unzip"_s, u"unzip"_s}
                    << Prerequisite{u"aws"_s,
                                    u"https://awscli.amazonaws.com/awscli-exe-linux-{machine}.zip"_s};
}

bool lacksEfsHelper(const QString &osType, const StockImage &stock)
{
    return osType != "amazon"_L1 && stock != StockImage() && !stock.preinstalled.contains("efs"_L1);
}

QString prerequisiteScript(const QString &osType, const QStringList &storageTypes, const QString &agentRegion)
{
    if (osType == detectedOs)
        return u"if command -v apt-get >/dev/null; then\n%1\nelse\n%2\nfi"_s.arg(
            prerequisiteScript(u"ubuntu"_s, storageTypes, agentRegion),
            prerequisiteScript(u"rhel"_s, storageTypes, agentRegion));
    const QString install =
        usesApt(osType)
            ? uR"sh({ apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=120 install "$2"; })sh"_s
            : uR"sh(yum -qy install "$2")sh"_s;
    QStringList lines{uR"sh(need() {
  command -v "$1" >/dev/null || %1 || :
  command -v "$1" >/dev/null || fail "$1 is missing and $2 cannot be installed"
})sh"_s.arg(install)};
    for (const Prerequisite &program : prerequisites(osType, storageTypes, agentRegion))
        lines.append(installCommands(program));
    return lines.join(u'\n');
}

bool isForeignBake(const meta::BuildRecord &build)
{
    return build.raw.has(u"input_fingerprint"_s) && !build.raw.has(u"fingerprint_scheme"_s);
}

std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime, const meta::BuildRecord *newest)
{
    std::optional<StockImage> stock = stockImageOf(configuration, image, runtime.name);
    const bool isForeign = !stock && newest && isForeignBake(*newest);
    if (isForeign || (!stock && newest && newest->raw.has(u"fingerprint_scheme"_s)))
        stock.emplace();
    const model::OsBuilder *os = stock ? osBuilderOf(configuration, image) : nullptr;
    if (!stock || !os)
        return std::nullopt;
    FirstBoot boot{*stock,
                   stock->detectsOs ? QString(detectedOs) : os->type,
                   AccountList::declared(configuration, image, *os),
                   {},
                   stock->sources};
    if (isForeign && boot.accounts.group.isEmpty()) // another system, such as Okta, creates its accounts
        return std::nullopt;
    if (isForeign) {
        boot.bakedAdmin = os->adminUser;
        boot.sources.append({os->ref(), u"admin_user"_s});
    }
    boot.sources += terraform::SourceList{
        {os->ref(), u"type"_s}, {runtime.ref(), u"region"_s}, {runtime.ref(), u"session_mechanism"_s}};
    if (!runtime.sessionMechanism.isEmpty())
        boot.agentRegion = runtime.region;
    return boot;
}

} // namespace csis::aws
