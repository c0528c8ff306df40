// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/basiclaunch.h"

#include "core/aws/declaration.h"
#include "core/aws/storagetype.h"
#include "core/base/text.h"
#include "core/hcl/value.h"

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// It leaves a unit that repeats the script until that gets past its mounts, so `userdata` runs once.
constexpr auto failFunction = R"sh(fail() {
 S=/var/lib/csis/launch
 [ "$0" = $S ] || install -Dm700 "$0" $S
 echo "csis-launch: FAILED: $1" | tee $S-failed >&2
 printf '%s\n' '[Unit]' ConditionPathExists=$S-failed '[Service]' "ExecStart=/bin/bash $S" RestartForceExitStatus=75 RestartSec=30 KillMode=process '[Install]' WantedBy=multi-user.target >/etc/systemd/system/csis-launch.service
 systemctl enable --now --no-block csis-launch
 exit 75
})sh"_L1;

// A kept home may have a key that was revoked, so the keys that are found there are set aside.
constexpr auto accountFunctions =
    R"sh(add_group() { getent group "$1" | grep -q ":$2:" || groupadd -g "$2" "$1" || fail "cannot create group $1"; }
in_ssh() { runuser -u "$1" -- sh -ec "umask 77; mkdir -p ~/.ssh; cd ~/.ssh; k=authorized_keys; $2" || fail "cannot write the keys of $1"; }
set_aside() { in_ssh "$1" '[ ! -s $k ] || cat $k >>$k.unverified; :>$k'; }
add_user() {
 mkhomedir_helper "$1" 077 || id "$1" || useradd -mK HOME_MODE=0700 -p '*' ${2:+-u "$2"} -g "$3" -s "$4" "$1" || fail "cannot create user $1"
 [[ ! $2 || $(id -u "$1") = "$2" ]] || fail "user $1 has another uid"
 set_aside "$1"
}
add_keys() { in_ssh "$1" 'tee $k >>~/.csis-keys'; }
add_sudo() { install -Dm440 /dev/stdin "/etc/sudoers.d/csis-$(id -u "$1")" <<<"$1 ALL=(ALL) NOPASSWD:ALL"; })sh"_L1;

constexpr auto mountFunctions = R"sh(retry() {
 local end=$((SECONDS+${CSIS_MOUNT_WAIT:-300}))
 until "$@"; do ((SECONDS<end)) || return; sleep 3; done
}
seal() { mkdir -p "$1"; mountpoint -q "$1" || chattr +i "$1" || :; }
add_mount() {
 grep -qF " ${2// /\\040} " /etc/fstab || echo "$1 ${2// /\\040} $3" >>/etc/fstab
 mountpoint -q "$2" || retry mount "$2" && mountpoint -q "$2" || fail "cannot mount $2"
})sh"_L1;

// The arguments are those of the entry `mount ebs`, and the group. The marker keeps a repeat from formatting
// again.
constexpr auto ebsFunctions = R"sh(tag() { blkid -po value -s "$1" "$dev"; }
find_disk() {
 dev=/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_${1/-/}
 [ -b "$dev" ] || { dev=$2; [[ -b $2 && ! -L $2 ]]; }
}
new_uuid() {
 if [ "$(tag TYPE)" = xfs ]; then unshare -m mount -o nouuid "$dev" "$1" && xfs_admin -U generate "$dev"
 else e2fsck -fp "$dev"; tune2fs -U random "$dev"; fi && { udevadm trigger -w "$dev" || :; }
}
mount_ebs() {
 seal "$5"
 retry find_disk "$@" || fail "volume $1 is not attached"
 blkid -p "$dev" || { [[ $? = 2 && $4 = new && ! -e /var/lib/csis/$1 ]] && mkfs.xfs "$dev"; } || fail "volume $1 has no readable file system and was not formatted"
 install -D /dev/null "/var/lib/csis/$1"
 [ "$(tag USAGE)" ] || dev=$(lsblk -nrpo NAME,FSTYPE "$dev" | awk '$2&&$2!="vfat"{print $1}')
 [ "$(tag USAGE)" = filesystem ] || fail "volume $1 does not hold a single file system"
 mountpoint -q "$5" || (($(blkid -c /dev/null -t "UUID=$(tag UUID)" | wc -l)<2)) || new_uuid "$5" || fail "cannot give $1 its own UUID"
 add_mount "UUID=$(tag UUID)" "$5" "$(tag TYPE) defaults,nofail,x-systemd.growfs 0 2"
 findmnt -S "$dev" -M "$5" || fail "$5 is mounted from another volume"
 xfs_growfs "$5" &>/dev/null || :
 [[ ! $6 || -L $5/$6 ]] || install -dm "$3" -g "$GID" "$5/$6"
})sh"_L1;

constexpr auto efsFunction = R"sh(mount_efs() {
 seal "$5"
 add_mount "$1:/" "$5" "efs _netdev,tls,accesspoint=$2,nosuid,nodev,nofail,${4/-/rw} 0 0"
})sh"_L1;

constexpr auto nfsFunction = R"sh(mount_nfs() {
 seal "$5"
 retry unshare -m sh -ec 'mount -t nfs4 $1.$4:/ "$5"; [ -e "$5$2" ] || install -dm $3 -g $GID "$5$2"' sh "$@" || fail "cannot mount $5"
 add_mount "$1.$4:$2" "$5" "nfs4 _netdev,nfsvers=4.1,noresvport,nosuid,nodev,nofail 0 0"
})sh"_L1;

// An undeclared account of the image may still have keys from a bake or an earlier launch.
QString earlierKeysCommand(const QString &bakedAdmin)
{
    const QString baked =
        bakedAdmin.isEmpty() ? QString() : u"/home/%1/.ssh -prune "_s.arg(shellQuote(bakedAdmin));
    return uR"sh(for u in $(find /home/*/.csis-keys %1-size +1c ! -nouser -printf '%u ');do set_aside $u;done)sh"_s
        .arg(baked);
}

QString accountCommands(const AccountList &accounts)
{
    QStringList lines;
    if (!accounts.group.isEmpty())
        lines.append(u"add_group %1 %2"_s.arg(shellQuote(accounts.group), QString::number(accounts.gid)));
    for (const Login &login : accounts.logins) {
        const QString name = shellQuote(login.name);
        lines.append(u"add_user %1 %2 %3 %4"_s.arg(name, shellQuote(login.uid), shellQuote(login.group),
                                                   shellQuote(login.shell)));
        if (login.sudo)
            lines.append(u"add_sudo "_s + name);
        if (!login.keys.isEmpty())
            lines.append(u"add_keys %1 <<'END'\n %2\nEND"_s.arg(name, login.keys.join(u"\n "_s)));
    }
    return lines.join(u'\n');
}

QString mountCommand(const InstanceView &instance, const MountView &mount)
{
    const QString comment = hcl::templateText(
        oneLine(u"# mount storage %1 (%2) at %3"_s.arg(mount.storage, mount.type, mount.mountPoint)));
    const QString ids = mountIdsTemplate(instance, mount);
    QStringList words = StorageType::of(mount.type).mountOptions(instance, mount)
                        << oneLine(mount.mountPoint) << instance.group;
    std::ranges::transform(words, words.begin(), singleQuoted);
    return ids.isEmpty() ? comment
                         : u"%1\nmount_%2 %3%4"_s.arg(comment, mount.isPlainNfs() ? u"nfs"_s : mount.type,
                                                      ids, hcl::templateText(words.join(u' ')));
}

} // namespace

QList<ScriptPart> basicLaunchCommands(const InstanceView &instance)
{
    QList<ScriptPart> parts;
    const auto add = [&](bool isNeeded, const QString &text) {
        if (isNeeded)
            parts.append({hcl::templateText(text), programSources(instance) + firstBootSources(instance)});
    };
    QList<MountView> mounts = instance.mounts;
    std::ranges::stable_sort(mounts, {}, &MountView::mountPoint); // a parent comes first
    QStringList types;
    bool mountsHomes = false;
    for (const MountView &mount : std::as_const(mounts)) {
        types.append(mount.isPlainNfs() ? u"nfs"_s : mount.type);
        mountsHomes |= mount.mountPoint.section(u'/', 1, 1) == "home"_L1;
    }
    const bool hasMounts = types.count("s3"_L1) < types.size();
    const bool hasAccounts = instance.firstBoot.has_value();
    const FirstBoot boot = instance.firstBoot.value_or(FirstBoot());
    add(hasMounts || hasAccounts, failFunction);
    add(hasMounts, mountFunctions);
    add(types.contains("ebs"_L1), ebsFunctions);
    add(types.contains("efs"_L1), efsFunction);
    add(types.contains("nfs"_L1), nfsFunction);
    add(hasAccounts, accountFunctions);
    add(hasAccounts && boot.image == StockImage(), earlierKeysCommand(boot.bakedAdmin));
    // Accounts come first, so that someone can log in after a failure, unless a mount would hide their homes.
    add(hasAccounts && !mountsHomes, accountCommands(boot.accounts));
    add(hasAccounts && boot.bakedAdmin.isEmpty(), prerequisiteScript(boot.osType, types, boot.agentRegion));
    for (const MountView &mount : std::as_const(mounts))
        parts.append({mountCommand(instance, mount), mountSources(instance, mount) + groupSources(instance)});
    add(hasAccounts && mountsHomes, earlierKeysCommand({}));
    add(hasAccounts && mountsHomes, accountCommands(boot.accounts));
    add(hasMounts || hasAccounts, u"rm -f /var/lib/csis/launch-failed"_s);
    add(!instance.packages.isEmpty(),
        u"if command -v apt-get; then apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install %1; else yum -qy install %1; fi"_s
            .arg(instance.packages.join(u' ')));
    return parts;
}

} // namespace csis::aws
