// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/firstboot.h"

#include "core/base/text.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

QString awsCliScript(const QString &osType)
{
    if (osType == "amazon"_L1 || osType == "debian"_L1)
        return u"need aws awscli"_s;
    return uR"sh(if ! command -v aws >/dev/null; then
  need curl curl
  need unzip unzip
  (cd /root && curl -fsS --retry 5 -o aws.zip "https://awscli.amazonaws.com/awscli-exe-linux-$(uname -m).zip" &&
    unzip -qo aws.zip && aws/install -u -b /usr/bin && rm -r aws aws.zip && aws --version) || fail 'cannot install the AWS CLI'
fi)sh"_s;
}

} // namespace

bool usesApt(const QString &osType)
{
    return osType == "debian"_L1 || osType == "ubuntu"_L1;
}

QString sessionAgentScript(const QString &osType, const QString &region)
{
    if (osType == "amazon"_L1)
        return u"need amazon-ssm-agent amazon-ssm-agent\nsystemctl enable --now --no-block amazon-ssm-agent"_s;
    const QString bucket = u"https://s3.%1.amazonaws.com%2/amazon-ssm-%1/latest/"_s.arg(
        region, region.startsWith("cn-"_L1) ? u".cn"_s : QString());
    return uR"sh(if ! command -v amazon-ssm-agent >/dev/null && [ ! -d /snap/amazon-ssm-agent ]; then
  need curl curl
  curl -fsS --retry 5 -o /root/ssm.%3 %1"%2_$(uname -m | sed 's/x86_64/amd64/;s/aarch64/arm64/')/amazon-ssm-agent.%3" || fail 'cannot download the SSM agent'
  need amazon-ssm-agent /root/ssm.%3
  systemctl enable --now --no-block amazon-ssm-agent
fi)sh"_s.arg(shellQuote(bucket), usesApt(osType) ? u"debian"_s : u"linux"_s,
             usesApt(osType) ? u"deb"_s : u"rpm"_s);
}

bool packagesEfsHelper(const QString &osType)
{
    return osType == "amazon"_L1;
}

QString prerequisiteScript(const QString &osType, const QStringList &storageTypes, const QString &first)
{
    const QString install =
        usesApt(osType)
            ? uR"sh({ apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=120 install "$2"; })sh"_s
            : uR"sh(yum -qy install "$2")sh"_s;
    QStringList lines{uR"sh(need() {
  command -v "$1" >/dev/null || %1 || :
  command -v "$1" >/dev/null || fail "$1 is missing and $2 cannot be installed"
})sh"_s.arg(install)};
    if (!first.isEmpty())
        lines.append(first);
    lines.append(u"need sudo sudo"_s);
    const bool ebs = storageTypes.contains("ebs"_L1);
    const bool efs = storageTypes.contains("efs"_L1);
    if (ebs || efs)
        lines << u"need chattr e2fsprogs"_s << u"need fuser psmisc"_s; // fuser is for the unmount script
    if (ebs)
        lines.append(u"need mkfs.xfs xfsprogs"_s);
    if (efs)
        lines << u"need mount.nfs4 "_s + (usesApt(osType) ? u"nfs-common"_s : u"nfs-utils"_s)
              << u"need mount.efs amazon-efs-utils"_s;
    if (storageTypes.contains("s3"_L1))
        lines.append(awsCliScript(osType));
    return lines.join(u'\n');
}

// A launch script that is repeated after a failure must not bring back accounts that were removed since.
QList<ScriptPart> accountScript(const AccountList &accounts, bool isLive)
{
    if (!isLive)
        return accounts.commands();
    QList<ScriptPart> parts{{accountsProgramInstaller() + u"\nread -rd '' LIST <<'END' || :"_s, {}}};
    parts += accounts.entries();
    parts.append({uR"sh(END
/usr/local/sbin/csis-accounts adopt <<<"$LIST" || fail 'cannot record the accounts'
[ -e /var/lib/csis/accounts.applied ] || /usr/local/sbin/csis-accounts apply <<<"$LIST" || fail 'cannot create the accounts')sh"_s,
                  {}});
    return parts;
}

std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime, const meta::BuildRecord *newest)
{
    std::optional<StockImage> stock = stockImageOf(configuration, image, runtime.name);
    if (!stock && newest && newest->raw.has(u"fingerprint_scheme"_s))
        stock.emplace();
    const model::OsBuilder *os = stock ? osBuilderOf(configuration, image) : nullptr;
    if (!stock || !os)
        return std::nullopt;
    FirstBoot boot{*stock, os->type, AccountList::declared(configuration, image, *os), {}, stock->sources};
    boot.sources += terraform::SourceList{
        {os->ref(), u"type"_s}, {runtime.ref(), u"region"_s}, {runtime.ref(), u"session_mechanism"_s}};
    if (!runtime.sessionMechanism.isEmpty())
        boot.sessionAgent = sessionAgentScript(os->type, runtime.region);
    return boot;
}

} // namespace csis::aws
