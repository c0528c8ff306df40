# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Installs a pinned OpenTofu in the cache. Used by ./run, ./test and the installed programs.

CSIS_OPENTOFU_VERSION=1.11.5
CSIS_OPENTOFU_RELEASES=${CSIS_OPENTOFU_RELEASES:-https://github.com/opentofu/opentofu/releases/download}

# csis_install_once NAME DESCRIPTION FUNCTION [ARGUMENT...]: has FUNCTION create the folder that it gets as its first
# argument, and renames that to $CSIS_CACHE/NAME. A failed or interrupted installation leaves nothing behind.
csis_install_once() {
    local folder=$CSIS_CACHE/$1 description=$2 installer=$3 status=0
    shift 3
    [ ! -d "$folder" ] || return 0
    csis_make_cache
    csis_begin_work "$folder.lock"
    if [ ! -d "$folder" ]; then
        csis_say "installing $description in $folder (first use only)"
        CSIS_UNFINISHED=$folder.new
        csis_remove_folder "$folder.new"
        : >"$folder.log"
        if ! csis_work "$folder.log" "$installer" "$folder.new" "$@" || ! mv -T -- "$folder.new" "$folder"; then
            tail -n 8 "$folder.log" >&2
            csis_remove_folder "$folder.new"
            status=1
        fi
    fi
    csis_end_work
    return "$status"
}

csis_has_micromamba() { command -v micromamba >/dev/null; }

# csis_conda_create FOLDER PACKAGE...
csis_conda_create() { micromamba create --yes --quiet --override-channels --channel conda-forge --prefix "$@"; }

# csis_download URL FILE
csis_download() {
    curl --fail --silent --show-error --location --proto-redir '=https' --retry 2 --connect-timeout 20 \
        --speed-limit 1000 --speed-time 60 --output "$2" -- "$1"
}

# csis_download_opentofu FOLDER: the official release, verified against its published SHA-256 checksum.
csis_download_opentofu() {
    local folder=$1 release=$CSIS_OPENTOFU_RELEASES/v$CSIS_OPENTOFU_VERSION archive expected actual
    archive=tofu_${CSIS_OPENTOFU_VERSION}_linux_$(uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/').tar.gz
    mkdir -p -- "$folder/bin" || return
    csis_download "$release/tofu_${CSIS_OPENTOFU_VERSION}_SHA256SUMS" "$folder/SHA256SUMS" || return
    expected=$(awk -v name="$archive" '$2 == name { print $1 }' "$folder/SHA256SUMS")
    [ -n "$expected" ] || csis_die "the release has no checksum for $archive"
    csis_download "$release/$archive" "$folder/$archive" || return
    actual=$(sha256sum <"$folder/$archive" | cut -d' ' -f1)
    [ "$actual" = "$expected" ] || csis_die "checksum mismatch for $archive: expected $expected, got $actual"
    tar -xzf "$folder/$archive" --no-same-owner -C "$folder/bin" tofu && rm -- "$folder/$archive"
}

csis_fetch_opentofu() {
    if ! csis_has_micromamba || ! csis_conda_create "$1" "opentofu=$CSIS_OPENTOFU_VERSION"; then
        csis_remove_folder "$1"
        csis_download_opentofu "$1" || return
    fi
    "$1/bin/tofu" -chdir="$1" version
}

# csis_ensure_opentofu: installs it, links it as $CSIS_CACHE/bin/tofu and puts that first on PATH.
csis_ensure_opentofu() {
    local name=opentofu-$CSIS_OPENTOFU_VERSION
    csis_install_once "$name" "OpenTofu $CSIS_OPENTOFU_VERSION" csis_fetch_opentofu || return
    mkdir -p -- "$CSIS_CACHE/bin" && ln -sf -- "../$name/bin/tofu" "$CSIS_CACHE/bin/tofu" || return
    export PATH=$CSIS_CACHE/bin:$PATH
}
