# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Makes the user's programs and files visible to Studio in the private Debian 13. Builds and tests never see them.

# csis_expose_desktop PROJECT: call it after the build.
csis_expose_desktop() {
    [ "$CSIS_ENTRY" != native ] || return 0
    local folder name entries
    for folder in /opt /mnt /media /srv /run/media /nix /home/linuxbrew; do
        csis_mount rw "$folder"
    done
    csis_mount ro /usr/local
    csis_mount ro /usr/bin /run/host/bin
    csis_plan_tools "$1" /run/csis/bin
    csis_link_aws_cli
    for name in AWS_CONFIG_FILE AWS_SHARED_CREDENTIALS_FILE AWS_WEB_IDENTITY_TOKEN_FILE CSIS_AWS_DIR CSIS_CONFIG_IDENTITY \
        SSH_AUTH_SOCK; do
        csis_mount_named "${!name:-}"
    done
    CSIS_BUILD_PATH=
    # The user's programs come last: they may need libraries that only the host has.
    CSIS_PATH=/run/csis/bin:$CSIS_CACHE/host-bin:/usr/bin:/usr/sbin
    IFS=: read -ra entries <<<"$PATH"
    for folder in "${entries[@]}"; do
        case $folder in
        /bin | /sbin | /usr/bin | /usr/sbin | /snap/* | [!/]* | '') ;;
        *)
            csis_mount_named "$folder"
            CSIS_PATH+=:$folder
            ;;
        esac
    done
    CSIS_PATH+=:/run/host/bin
}

# AWS's own build of its CLI needs no library of the host, and is usually newer than Debian's.
csis_link_aws_cli() {
    local program link=$CSIS_CACHE/host-bin/aws
    program=$(realpath -e -- "$(command -v aws)" 2>/dev/null) || program=
    rm -f -- "$link"
    case $program in '' | /usr/bin/*) return 0 ;; esac
    csis_is_elf "$program" || return 0
    csis_mount_named "${program%/*}"
    mkdir -p -- "${link%/*}" && ln -sf -- "$program" "$link"
}
