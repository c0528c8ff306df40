// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/aws/basiclaunch.h"

#include "core/aws/declaration.h"
#include "core/aws/reconciler.h"
#include "core/aws/storagetype.h"
#include "core/base/text.h"
#include "core/hcl/value.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::aws {
namespace {

// A line that starts with `+` is only in the complete script, and one with `-` only in the others.
// A line that starts with `?` is in all but the smallest.
QString linesOf(BasicScript kind, const QString &text)
{
    QStringList lines;
    for (const QString &line : text.split(u'\n')) {
        if (!line.startsWith(u'+') && !line.startsWith(u'-') && !line.startsWith(u'?'))
            lines.append(line);
        else if (line.startsWith(u'?') ? kind != BasicScript::Smallest
                                       : line.startsWith(u'+') == (kind == BasicScript::Complete))
            lines.append(line.sliced(1));
    }
    return lines.join(u'\n');
}

// It leaves a unit that repeats the script until that gets past its mounts, so `userdata` runs once.
constexpr auto failFunction = R"sh(fail() {
 S=/var/lib/csis/launch
 [ "$0" = $S ] || install -Dm700 "$0" $S
 echo "csis-launch: FAILED: $1" | tee $S-failed >&2
 printf '%s\n' '[Unit]' ConditionPathExists=$S-failed '[Service]' "ExecStart=/bin/bash $S" RestartForceExitStatus=75 RestartSec=30 KillMode=process '[Install]' WantedBy=multi-user.target >/etc/systemd/system/csis-launch.service
 systemctl enable --now --no-block csis-launch
 exit 75
})sh"_L1;

// A kept home may have a key that was revoked, so the keys that are found there are set aside. The complete
// script removes only the keys that .csis-keys lists, if a declared user has that file. Root owns a home that
// is a new volume or leads to a mount point. The umask lets a group edit each other's files on EFS.
constexpr auto accountFunctions =
    R"sh(add_group() { getent group "$1" | grep -q ":$2:" || groupadd -g "$2" "$1" || fail "cannot create group $1"; }
in_ssh() { runuser -u "$1" -- sh -ec "umask 77; mkdir -p ~/.ssh; cd ~/.ssh; k=authorized_keys; $2" || fail "cannot write the keys of $1"; }
-set_aside() { in_ssh "$1" '[ ! -s $k ] || cat $k >>$k.unverified; :>$k'; }
+set_aside() {
+ local is_declared=true
+ [[ $csis_users = *" $1 "* ]] || is_declared=false
+ in_ssh "$1" 'r=~/.csis-keys; own=; touch $k
+  if '$is_declared' && [ -r $r ]; then own=$(grep -o "AAAA\S*" $r | grep -vwFf - $k) || [ $? = 1 ]
+  else [ ! -s $k ] || cat $k >>$k.unverified; fi
+  printf "${own:+%s\n}" "$own" >$k; touch $r'
+}
+give_home() {
+ [[ -L /home/$1 || $(stat -c %u "/home/$1") != 0 ]] || grep -qE " /home/$1/? (efs|nfs4) " /etc/fstab || {
+  chmod 700 "/home/$1" && chown -h "$1:" "/home/$1" && { runuser -u "$1" -- cp -rnT /etc/skel "/home/$1"; relabel "/home/$1"; }
+ }
+}
add_user() {
 mkhomedir_helper "$1" 077 || id "$1" || useradd -mK HOME_MODE=0700 -p '*' ${2:+-u "$2"} -g "$3" -s "$4" "$1" || fail "cannot create user $1"
 [[ ! $2 || $(id -u "$1") = "$2" ]] || fail "user $1 has another uid"
+ give_home "$1" || fail "cannot create the home of $1"
+ [[ ! $2 || ! $csis_has_efs ]] || usermod -c ,,,,umask=002 "$1"
 set_aside "$1"
}
-add_keys() { in_ssh "$1" 'tee $k >>~/.csis-keys'; }
+add_keys() { in_ssh "$1" 'r=~/.csis-keys; tee -a $k | grep -o "AAAA\S*" | grep -vxFf $r >>$r || [ $? = 1 ]'; }
add_sudo() { install -Dm440 /dev/stdin "/etc/sudoers.d/csis-$(id -u "$1")" <<<"$1 ALL=(ALL) NOPASSWD:ALL"; })sh"_L1;

constexpr auto relabelFunction = R"sh(relabel() { restorecon -R "$1" 2>/dev/null || :; })sh"_L1;

// The image's own users have sudo, and a former administrator may have left a key in their kept homes.
constexpr auto imageKeysCommand = R"sh(for u in $(ls /home.before-mount 2>/dev/null); do
 [[ $csis_users = *" $u "* ]] || ! id "$u" || ! [ -d "/home/$u/.ssh" ] ||
  { cat "/home.before-mount/$u/.ssh/authorized_keys" || :; } | in_ssh "$u" 'original=$(cat)
   cat $k ${k}2 2>/dev/null | grep -vxF "$original" >>$k.unverified || :; rm -f ${k}2; printf "%s\n" "$original" >$k'
done)sh"_L1;

// Files that are behind a symbolic link are not moved, because a user may have made that link.
constexpr auto mountFunctions = R"sh(retry() {
 local end=$((SECONDS+${CSIS_MOUNT_WAIT:-300}))
 until "$@"; do ((SECONDS<end)) || return; sleep 3; done
}
seal() { mkdir -p "$1"; mountpoint -q "$1" || chattr +i "$1" || :; }
+move_files() {
+ [[ $1 != "$(realpath "$1")" || ! $(ls -A "$1") ]] || mountpoint -q "$1" || { chattr -i "$1"; mv -T --backup=t "$1" "$1.before-mount" && seal "$1"; }
+}
+copy_files() (
+ shopt -s dotglob nullglob
+ draft=$1/.csis-$HOSTNAME
+ for f in "$1".before-mount/*; do
+  to=$1/${f##*/}
+  [[ -e $to || -L $to ]] || { rm -rf "$draft" && cp -aT "$f" "$draft" && mv -T "$draft" "$to"; } || exit
+ done
+)
add_mount() {
+ move_files "$(realpath -s "$2")" || fail "cannot move the files at $2"
 grep -qF " ${2// /\\040} " /etc/fstab || echo "$1 ${2// /\\040} $3" >>/etc/fstab
 mountpoint -q "$2" || retry mount "$2" && mountpoint -q "$2" || fail "cannot mount $2"
})sh"_L1;

// The arguments are those of the entry `mount ebs`, and the group. The marker keeps a repeat from formatting
// again. An unused volume reads as zeros or, if it is encrypted, as noise: without its zeros, a sample of 256
// KiB then compresses to gzip's 20 bytes, or not at all. A default ACL overrides the umask of the group's
// members.
constexpr auto ebsFunctions = R"sh(tag() { blkid -po value -s "$1" "$dev"; }
?unused() { [[ $(for i in {0..15}; do dd if=$dev bs=256K count=1 skip=$(($(blockdev --getsz $dev)*i>>13)) status=none | tr -d '\0' | gzip | wc -c || echo x; done | xargs) =~ ^((20 ?){16}|(26[1-9]... ?){16})$ ]]; }
+fill_new() {
+ [ ! -d "$1.before-mount" ] || { copy_files "$1" && chown --reference "$1.before-mount" "$1" && chmod --reference "$1.before-mount" "$1"; } && relabel "$1"
+}
+share() {
+ "@PYTHON@" -Ic 'import os,struct,sys;p=sys.argv[1];a="system.posix_acl_default";a in os.listxattr(p) or os.setxattr(p,a,struct.pack("<I"+"HHi"*3,2,1,7,-1,4,7,-1,32,os.stat(p).st_mode&7,-1))' "$1" ||
+  echo "csis-launch: new files in $1 are not writable for the group" >&2
+}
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
? blkid -p "$dev" || unused || fail "volume $1 has no readable file system and was not formatted"
+ blkid -p "$dev" || [[ $4 != new || -e /var/lib/csis/$1 ]] || install -D /dev/null "/var/lib/csis/$1.new"
 blkid -p "$dev" || { [[ $? = 2 && $4 = new && ! -e /var/lib/csis/$1 ]] && mkfs.xfs "$dev"; } || fail "volume $1 has no readable file system and was not formatted"
 install -D /dev/null "/var/lib/csis/$1"
 [ "$(tag USAGE)" ] || dev=$(lsblk -nrpo NAME,FSTYPE "$dev" | awk '$2&&$2!="vfat"{print $1}')
 [ "$(tag USAGE)" = filesystem ] || fail "volume $1 does not hold a single file system"
 mountpoint -q "$5" || (($(blkid -c /dev/null -t "UUID=$(tag UUID)" | wc -l)<2)) || new_uuid "$5" || fail "cannot give $1 its own UUID"
 add_mount "UUID=$(tag UUID)" "$5" "$(tag TYPE) defaults,nofail,x-systemd.growfs 0 2"
 findmnt -S "$dev" -M "$5" || fail "$5 is mounted from another volume"
 xfs_growfs "$5" &>/dev/null || :
+ [ ! -e "/var/lib/csis/$1.new" ] || { fill_new "$(realpath -s "$5")" && rm "/var/lib/csis/$1.new"; } || fail "cannot copy the image's files to $5"
 [[ ! $6 || -L $5/$6 ]] || install -dm "$3" -g "$GID" "$5/$6"
+ [[ ! $6 || -L $5/$6 ]] || share "$5/$6"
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

QString accountSettings(const AccountList &accounts, bool hasEfs)
{
    QString names = u" "_s;
    for (const Login &login : accounts.logins)
        names += login.name + u' ';
    return u"csis_users=%1 csis_has_efs=%2"_s.arg(singleQuoted(names), hasEfs ? u"1"_s : QString());
}

// sshd rejects an account whose shell is missing. The packages or `userdata` may still install it.
QString shellCommands(const AccountList &accounts)
{
    QStringList lines;
    for (const Login &login : accounts.logins) {
        if (login.shell != "/bin/bash"_L1 && !login.shell.endsWith("nologin"_L1) &&
            !login.shell.endsWith("false"_L1))
            lines.append(u" set_shell %1 %2"_s.arg(shellQuote(login.name), shellQuote(login.shell)));
    }
    return lines.isEmpty()
               ? QString()
               : uR"sh(set_shell() { [ -x "$2" ] || set "$1" /bin/bash; usermod -s "$2" "$1" || :; }
set_shells() {
%1
}
set_shells
trap set_shells EXIT)sh"_s.arg(lines.join(u'\n'));
}

bool isAllHomes(const MountView &mount)
{
    return QDir::cleanPath(mount.mountPoint) == "/home"_L1;
}

// Any storage at /home gets the homes of the image that it lacks.
QString homesCommand(const MountView &mount)
{
    if (!isAllHomes(mount) || mount.type == "s3"_L1)
        return {};
    const QString copy = u"\ncopy_files /home || fail 'cannot copy the homes of the image'"_s;
    return mount.type == "efs"_L1
               ? copy + u"\nchmod o+x /home || :\nsetsebool -P use_nfs_home_dirs 1 2>/dev/null || :"_s
               : copy;
}

QString mountCommand(const InstanceView &instance, const MountView &mount)
{
    // The group gets no directory where that is a user's home.
    const bool isHome =
        isAllHomes(mount) && instance.firstBoot &&
        std::ranges::contains(instance.firstBoot->accounts.logins, instance.group, &Login::name);
    const QString comment = hcl::templateText(
        oneLine(u"# mount storage %1 (%2) at %3"_s.arg(mount.storage, mount.type, mount.mountPoint)));
    const QString ids = mountIdsTemplate(instance, mount);
    QStringList words = StorageType::of(mount.type).mountOptions(instance, mount)
                        << oneLine(mount.mountPoint) << (isHome ? QString() : instance.group);
    std::ranges::transform(words, words.begin(), singleQuoted);
    return ids.isEmpty() ? comment
                         : u"%1\nmount_%2 %3%4"_s.arg(comment, mount.isPlainNfs() ? u"nfs"_s : mount.type,
                                                      ids, hcl::templateText(words.join(u' ')));
}

} // namespace

QList<ScriptPart> basicLaunchCommands(const InstanceView &instance, BasicScript kind)
{
    QList<ScriptPart> parts;
    const auto add = [&](bool isNeeded, const QString &text) {
        if (isNeeded && !text.isEmpty())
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
    const bool isComplete = kind == BasicScript::Complete;
    const auto addAccounts = [&](bool isNeeded) {
        add(isNeeded, accountCommands(boot.accounts));
        add(isNeeded && isComplete, shellCommands(boot.accounts));
    };
    add(hasMounts || hasAccounts, failFunction);
    add(isComplete && (hasMounts || hasAccounts), relabelFunction);
    add(hasMounts, linesOf(kind, mountFunctions));
    add(types.contains("ebs"_L1), linesOf(kind, ebsFunctions).replace("@PYTHON@"_L1, guestPython));
    add(types.contains("efs"_L1), efsFunction);
    add(types.contains("nfs"_L1), nfsFunction);
    add(hasAccounts, linesOf(kind, accountFunctions));
    add(hasAccounts && isComplete,
        accountSettings(boot.accounts, types.contains("efs"_L1) || types.contains("nfs"_L1)));
    add(hasAccounts && boot.image == StockImage(), earlierKeysCommand(boot.bakedAdmin));
    // Accounts come first, so that someone can log in after a failure, unless a mount would hide their homes.
    addAccounts(hasAccounts && !mountsHomes);
    add(hasAccounts && boot.bakedAdmin.isEmpty(), prerequisiteScript(boot.osType, types, boot.agentRegion));
    for (const MountView &mount : std::as_const(mounts))
        parts.append({mountCommand(instance, mount) + (isComplete ? homesCommand(mount) : QString()),
                      mountSources(instance, mount) + groupSources(instance)});
    add(hasAccounts && mountsHomes, earlierKeysCommand({}));
    add(hasAccounts && isComplete && std::ranges::any_of(mounts, isAllHomes), imageKeysCommand);
    addAccounts(hasAccounts && mountsHomes);
    add(hasMounts || hasAccounts, u"rm -f /var/lib/csis/launch-failed"_s);
    add(!instance.packages.isEmpty(),
        u"if command -v apt-get; then apt-get -qq update; DEBIAN_FRONTEND=noninteractive apt-get -qq install %1; else yum -qy install %1; fi"_s
            .arg(instance.packages.join(u' ')));
    return parts;
}

} // namespace csis::aws
