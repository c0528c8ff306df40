# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Reads the provider mirrors that the user's own OpenTofu configuration names.

# csis_configured_mirrors: prints their paths, so that the private root can mount them.
csis_configured_mirrors() {
    local file path
    for file in "${TF_CLI_CONFIG_FILE:-}" "${HOME:-}/.tofurc" "${HOME:-}/.terraformrc"; do
        if [ ! -f "$file" ] || [ ! -r "$file" ]; then continue; fi
        while IFS= read -r path; do
            case $path in \~/*) path=$HOME/${path#\~/} ;; esac
            [ ! -d "$path" ] || printf '%s\n' "${path%/}"
        done < <(csis_mirror_paths "$file")
    done
}

# csis_mirror_paths FILE: the path of each filesystem_mirror block of a CLI configuration.
csis_mirror_paths() {
    sed -e 's/^[[:space:]]*#.*//; s|^[[:space:]]*//.*||' "$1" | tr '\n' ' ' |
        grep -oE 'filesystem_mirror[[:space:]]*\{[^}]*\}' |
        sed -nE 's/.*[[:space:]{]path[[:space:]]*=[[:space:]]*"([^"]*)".*/\1/p'
}
