// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/firstboot.h"

#include "core/aws/launchscripts.h"
#include "core/base/text.h"
#include "core/identity/accounts.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

bool usesApt(const QString &osType)
{
    return osType == "debian"_L1 || osType == "ubuntu"_L1;
}

void appendKeys(QList<ScriptPart> &parts, const QString &user, const QStringList &keys,
                const terraform::SourceList &sources)
{
    if (keys.isEmpty())
        return;
    QString text = u"add_keys %1 <<'END'\n"_s.arg(shellQuote(user));
    for (const QString &key : keys)
        text += u' ' + key.simplified() + u'\n'; // sshd skips the space, and no key can end the here-document
    parts.append({text + u"END"_s, sources});
}

QList<ScriptPart> administratorParts(const config::Configuration &configuration, const model::OsBuilder &os)
{
    const QStringList keys = configuration.settings.config.adminPublicKeys + os.adminPublicKeys;
    if (keys.isEmpty())
        return {};
    const terraform::SourceList sources{{os.ref(), u"admin_user"_s},
                                        {os.ref(), u"admin_public_keys"_s},
                                        {terraform::settingsRef(), u"admin_public_keys"_s}};
    QList<ScriptPart> parts{
        {u"add_user %1 '' users /bin/bash\nadd_sudo %1"_s.arg(shellQuote(os.adminUser)), sources}};
    appendKeys(parts, os.adminUser, keys, sources);
    return parts;
}

QList<ScriptPart> groupParts(const config::Configuration &configuration, const model::Group &group)
{
    const auto *builder =
        configuration.builderAs<model::PosixGroupBuilder>(config::BuilderClass::Group, group.type);
    if (!builder || group.unmanaged)
        return {};
    const QString groupName = shellQuote(group.name);
    QList<ScriptPart> parts{
        {uR"sh([ "$(getent group %1 | cut -d: -f3)" = "$GID" ] || groupadd -g "$GID" %1 || fail "cannot create group $GID")sh"_s
             .arg(groupName),
         {{group.ref(), u"unmanaged"_s}}}};
    for (const identity::Account &account : identity::accountsOf(configuration, group)) {
        const model::User &user = *account.user;
        terraform::SourceList why{{group.ref(), account.admin ? u"admins"_s : u"members"_s},
                                  {user.ref(), u"is_enabled"_s}};
        if (account.admin)
            why.append({group.ref(), u"include_root_group_in_admins"_s});
        const QString name = shellQuote(user.name);
        parts.append({u"add_user %1 %2 %3 %4"_s.arg(name, QString::number(user.uid.value_or(0)),
                                                    account.inGroup ? groupName : u"users"_s,
                                                    shellQuote(builder->shell)),
                      why + terraform::SourceList{{group.ref(), u"in_both"_s},
                                                  {builder->ref(), u"shell"_s},
                                                  {user.ref(), u"uid"_s}}});
        if (account.admin && builder->adminSudo)
            parts.append(
                {u"add_sudo "_s + name, why + terraform::SourceList{{builder->ref(), u"admin_sudo"_s}}});
        appendKeys(parts, user.name, user.publicKeys,
                   why + terraform::SourceList{{user.ref(), u"public_keys"_s}});
    }
    return parts;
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

std::optional<FirstBoot> firstBootOf(const config::Configuration &configuration, const model::Image &image,
                                     const model::AwsRuntime &runtime)
{
    const std::optional<StockImage> stock = stockImageOf(configuration, image, runtime.name);
    const model::OsBuilder *os = stock ? osBuilderOf(configuration, image) : nullptr;
    if (!stock || !os)
        return std::nullopt;
    FirstBoot boot{*stock, os->type, {{launchFunctions(u"accounts"_s), {}}}, {}, stock->sources};
    boot.sources += terraform::SourceList{
        {os->ref(), u"type"_s}, {runtime.ref(), u"region"_s}, {runtime.ref(), u"session_mechanism"_s}};
    // The administrator comes first: useradd would otherwise pick the uid after the highest declared one.
    boot.accounts += administratorParts(configuration, *os);
    if (const model::Group *group = configuration.group(image.group))
        boot.accounts += groupParts(configuration, *group);
    if (!runtime.sessionMechanism.isEmpty())
        boot.sessionAgent = sessionAgentScript(os->type, runtime.region);
    return boot;
}

} // namespace csis::aws
