# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Configures and builds a preset in the environment.

# csis_build PRESET [TARGET...]: leaves the programs in build/PRESET. CMake itself notices changed CMakeLists.txt files.
# The target build.ninja only brings the configuration up to date.
csis_build() {
    local preset=$1 folder=$CSIS_TOP/build/$1
    shift
    cd -- "$CSIS_TOP" || exit 1
    # ./run can be native on a system where ./test needs the private root, and the two have different libraries.
    # CMake also remembers where its tools are. It must not find the emulator's Python, which moves with each new pin.
    local system=root CSIS_SANDBOX_PYTHON=''
    [ "$CSIS_ENTRY" != native ] || system=native
    system+=" $CSIS_BUILD_PATH"
    if [ -e "$folder/csis-system" ] && [ "$(<"$folder/csis-system")" != "$system" ]; then rm -rf -- "$folder"; fi
    mkdir -p -- "$folder" && echo "$system" >"$folder/csis-system"
    # The setting stays in the cache, so that ./test does not build everything again after each CI run.
    local werror=()
    [ -z "${CSIS_WERROR:-}" ] || grep -qsx "CMAKE_COMPILE_WARNING_AS_ERROR:.*=$CSIS_WERROR" "$folder/CMakeCache.txt" ||
        werror=("-DCMAKE_COMPILE_WARNING_AS_ERROR=$CSIS_WERROR")
    if [ "${#werror[@]}" != 0 ] || [ ! -e "$folder/build.ninja" ] || [ CMakePresets.json -nt "$folder/build.ninja" ]; then
        csis_logged csis_in cmake --preset "$preset" "${werror[@]}" || csis_build_failed configuring
    fi
    csis_logged csis_in cmake --build "$folder" ${1:+--target} "$@" || csis_build_failed building
}

# csis_build_failed STEP
csis_build_failed() {
    if [ "$CSIS_ENTRY" = native ] && [ "$(csis_os_field VERSION_CODENAME)" != "$CSIS_SUITE" ]; then
        csis_say "if this system's libraries are the cause, set CSIS_STUDIO_MODE=root to build in a private Debian 13 (needs apt)."
        csis_explain_container >&2
    fi
    csis_die "$1 failed; see above"
}

# csis_has_display: does a display server answer?
csis_has_display() {
    local socket=${WAYLAND_DISPLAY:-}
    case $socket in
    '') ;;
    /*) ;;
    *) socket=${XDG_RUNTIME_DIR:-/nonexistent}/$socket ;;
    esac
    if [ -S "$socket" ] && csis_in python3 -c \
        'import socket, sys; socket.socket(socket.AF_UNIX).connect(sys.argv[1])' "$socket" 2>/dev/null; then
        return 0
    fi
    [ -n "${DISPLAY:-}" ] && csis_in timeout 10 xdpyinfo >/dev/null 2>&1
}
