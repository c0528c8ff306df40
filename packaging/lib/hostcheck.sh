# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Checks that this computer can create and enter the private Debian 13, before anything is built.

# csis_choose_entry: sets CSIS_ENTRY, or exits with the remedy.
csis_choose_entry() {
    if [ "${CSIS_STUDIO_ENTRY:-bwrap}" = bwrap ] && bwrap --bind / / --dev-bind /dev /dev true 2>/dev/null; then
        CSIS_ENTRY=bwrap
    elif csis_is_root && unshare --mount --propagation private true 2>/dev/null; then
        CSIS_ENTRY=chroot
    else
        csis_say "cannot enter a private Debian 13, which this system needs for its newer Qt and compiler."
        { csis_explain_entry && echo && csis_explain_container; } >&2
        exit 1
    fi
}

csis_kernel_setting() { cat "${CSIS_PROC:-/proc}/sys/$1" 2>/dev/null; }

csis_explain_entry() {
    if ! csis_is_root && [ "$(csis_kernel_setting kernel/apparmor_restrict_unprivileged_userns)" = 1 ]; then
        cat <<TEXT
AppArmor does not let bubblewrap create a user namespace. These commands allow that for bubblewrap alone, permanently:

    echo 'abi <abi/4.0>, profile bwrap $(command -v bwrap) flags=(unconfined) { userns, }' | sudo tee /etc/apparmor.d/bwrap
    sudo apparmor_parser --replace /etc/apparmor.d/bwrap
TEXT
    elif ! csis_is_root && [ "$(csis_kernel_setting kernel/unprivileged_userns_clone)" = 0 ]; then
        csis_explain_setting kernel.unprivileged_userns_clone=1
    elif ! csis_is_root && [ "$(csis_kernel_setting user/max_user_namespaces)" = 0 ]; then
        csis_explain_setting user.max_user_namespaces=15000
    else
        cat <<'TEXT'
Mounting is not permitted here, as in most containers. Use an image of Debian 13, which needs no mounts, or start the
container with --cap-add SYS_ADMIN --security-opt apparmor=unconfined --security-opt seccomp=unconfined.
TEXT
    fi
}

csis_explain_setting() {
    printf 'User namespaces are switched off. To switch them on:\n\n'
    printf '    echo %s | sudo tee /etc/sysctl.d/90-user-namespaces.conf\n    sudo sysctl --system\n' "$1"
}

# mmdebstrap needs 65,536 subordinate IDs. Accounts from LDAP or Active Directory usually have none.
csis_check_subordinate_ids() {
    local file user commands=()
    if csis_is_root; then return 0; fi
    user=$(id -un)
    for file in "${CSIS_ETC:-/etc}"/sub{u,g}id; do
        if ! awk -F: -v user="$user" '$1 == user && $3 >= 65536 { found = 1 } END { exit !found }' "$file" 2>/dev/null; then
            commands+=("echo $(printf %q "$user:$(csis_free_subordinate_id "$file"):65536") | sudo tee -a $file")
        fi
    done
    [ "${#commands[@]}" != 0 ] || return 0
    csis_say "cannot create a private Debian 13: $user has no subordinate user and group IDs. An administrator can add them:"
    printf '    %s\n' "${commands[@]}" >&2
    csis_explain_container >&2
    exit 1
}

# The default is above the IDs that directory services assign.
csis_free_subordinate_id() {
    { cat -- "$1" 2>/dev/null || true; } |
        awk -F: 'BEGIN { free = 2100000000 } $2 + $3 > free { free = $2 + $3 } END { printf "%.0f", free }'
}
