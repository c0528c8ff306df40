# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Sets up whatever is missing. The commands source this one file.

CSIS_LIB=$(dirname -- "${BASH_SOURCE[0]}")
source "$CSIS_LIB/common.sh"
source "$CSIS_LIB/log.sh"
source "$CSIS_LIB/packages.sh"
source "$CSIS_LIB/platform.sh"
source "$CSIS_LIB/root.sh"
source "$CSIS_LIB/enter.sh"
source "$CSIS_LIB/hostcheck.sh"
source "$CSIS_LIB/desktop.sh"
source "$CSIS_LIB/mirror.sh"
source "$CSIS_LIB/sandbox.sh"
source "$CSIS_LIB/opentofu.sh"
source "$CSIS_LIB/toolchain.sh"
source "$CSIS_LIB/buildtools.sh"
source "$CSIS_LIB/build.sh"
source "$CSIS_LIB/testdata.sh"

# csis_setup [--with GROUP] [FOLDER…]: after this csis_in runs commands in the environment, with these folders seen.
# CSIS_PURPOSE (build, studio, headless, package, basic or test) selects the tools to install: see toolchain.sh.
csis_setup() {
    csis_setup_tools "$@"
    csis_ensure_sandbox
}

# csis_setup_tools: csis_setup without the AWS emulator.
csis_setup_tools() {
    local extra=() platform download=
    if [ "${1:-}" = --with ]; then
        extra=("$2")
        # a root of its own, so that the everyday one stays small
        [[ $CSIS_ROOT == *-"$2" ]] || CSIS_ROOT=$CSIS_ROOT-$2
        shift 2
    fi
    local groups=("${CSIS_DEFAULT_GROUPS[@]}" "${extra[@]}") needed=("${CSIS_DEFAULT_GROUPS[@]}")
    case ${CSIS_PURPOSE:-} in
    build) needed=(build) ;;
    studio | headless) needed=(build sandbox run) ;;
    package) needed=(build sandbox run package) ;;
    basic) needed=("${CSIS_BASIC_GROUPS[@]}") ;;
    esac
    needed+=("${extra[@]}")
    # One private root serves ./run and a plain ./test. It is made again when the rest is first needed, and then serves all.
    [ "${needed[*]}" = "${groups[*]}" ] || csis_root_is "$(csis_root_stamp "${groups[@]}")" ||
        groups=("${CSIS_BASIC_GROUPS[@]}" "${extra[@]}")
    platform=$(csis_platform "${needed[@]}") || exit 1
    case $platform in
    native) csis_ensure_native "${needed[@]}" ;;
    root)
        csis_need_host_packages
        csis_choose_entry
        # Creating the root uses one core, so download the tools meanwhile. The call below reports any failure.
        if [ ! -d "$CSIS_ROOT" ] && csis_has_micromamba; then
            csis_logged csis_ensure_toolchain "${CSIS_PURPOSE:-}" "${1:-$PWD}" &
            download=$!
        fi
        csis_ensure_root "${groups[@]}" || exit 1
        [ -z "$download" ] || wait "$download" || true
        ;;
    other)
        csis_explain_other
        exit 1
        ;;
    esac
    csis_ensure_toolchain "${CSIS_PURPOSE:-}" "${1:-$PWD}"
    if [ "$platform" = root ]; then
        csis_plan_mounts "$@"
    fi
    csis_ensure_build_tools
}

csis_ensure_native() {
    command -v dpkg-query >/dev/null || return 0 # CSIS_STUDIO_MODE=native on another system: trust it
    local wanted missing
    mapfile -t wanted < <(csis_packages "$@")
    mapfile -t missing < <(csis_missing_packages "${wanted[@]}")
    if [[ " ${missing[*]} " == *' postgresql '* ]]; then
        csis_install_without_cluster "${missing[@]}"
    elif [ "${#missing[@]}" != 0 ]; then
        csis_apt_install "${missing[@]}"
    fi
}

# The tests start PostgreSQL themselves, so installing it must not create a cluster that starts at boot.
csis_install_without_cluster() {
    local setting=${CSIS_ETC:-/etc}/postgresql-common/createcluster.d/csis-studio.conf sudo=() status=0
    csis_is_root || sudo=(sudo ${CI:+-n})
    csis_apt_install postgresql-common
    echo 'create_main_cluster = false' | "${sudo[@]}" install -D -m 644 /dev/stdin "$setting" || csis_die "cannot write $setting"
    (csis_apt_install "$@") || status=$?
    "${sudo[@]}" rm -f -- "$setting"
    [ "$status" = 0 ] || exit "$status"
}
