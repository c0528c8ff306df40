# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# GCC, CMake and Python: the environment's own if they are new enough, else those of conda-forge, else the user's.

CSIS_GCC_VERSION=16.2.0
CSIS_CMAKE_VERSION=4.4.4
CSIS_PYTHON_RELEASE=3.15.1
# The directories that csis_in puts first on PATH, each followed by a colon.
CSIS_BUILD_PATH=

csis_ensure_build_tools() {
    CSIS_BUILD_PATH=
    [ "$CSIS_ENTRY" = native ] || csis_has_micromamba || csis_borrow_build_tools
    # On a native system, CXX names the user's choice, and CMake checks it.
    if [ "$CSIS_ENTRY" != native ] || [ -z "${CXX:-}" ]; then
        csis_ensure_build_tool GCC c++ "${CSIS_GCC_VERSION%%.*}" "$CSIS_GCC_VERSION" csis_fetch_gcc
    fi
    csis_ensure_build_tool CMake cmake "${CSIS_CMAKE_VERSION%.*}" "$CSIS_CMAKE_VERSION" csis_fetch_cmake
    csis_ensure_build_tool Python python3 "${CSIS_PYTHON_RELEASE%.*}" "$CSIS_PYTHON_RELEASE" csis_fetch_python
}

# csis_ensure_build_tool NAME PROGRAM OLDEST PINNED INSTALLER
csis_ensure_build_tool() {
    local name=${1,,}-$4 found where=''
    found=$(csis_in "$2" --version 2>/dev/null </dev/null | sed -nE '1s/.* ([0-9]+\.[0-9]+\.[0-9]+).*/\1/p') || found=
    if [ -n "$found" ] && printf '%s\n' "$3" "$found" | sort --version-sort --check=quiet; then return 0; fi
    [ "$CSIS_ENTRY" = native ] || where=' in /opt, /usr/local or your home directory'
    [ -d "$CSIS_CACHE/$name" ] || csis_has_micromamba ||
        csis_die "the build needs $1 $3 or later (found ${found:-none}). Install it$where and put its $2 first on PATH," \
            "or install micromamba, which fetches it from conda-forge."
    csis_install_once "$name" "$1 $4" "$5" || csis_die "cannot install $1 $4. Check your network connection."
    CSIS_BUILD_PATH=$CSIS_CACHE/$name/path:$CSIS_BUILD_PATH
}

# Makes the tools on the user's PATH visible in the private Debian 13.
csis_borrow_build_tools() {
    local name file folder=$CSIS_CACHE/borrowed-tools
    csis_mount ro /opt
    csis_mount ro /usr/local
    csis_plan_tools "$PWD" /run/csis/bin
    CSIS_PATH=/run/csis/bin:${CSIS_PATH#/usr/local/bin:}
    mkdir -p -- "$folder"
    for name in c++ cmake ctest python3; do
        file=$(command -v "$name") || continue
        [ "$name" != python3 ] || file=$(python3 -c 'import sys; print(sys.executable)') # not a version manager's shim
        ln -sfT -- "$file" "$folder/$name"
    done
    CSIS_BUILD_PATH=$folder:
}

# csis_offer_programs FOLDER NAME...: only these go on PATH, so that conda-forge's openssl and others do not hide the system's.
csis_offer_programs() { mkdir -p -- "$1/path" && ln -sr -t "$1/path" -- "${@:2}"; }

# The compiler uses the system's headers and libraries, not those that conda-forge bundles with it.
csis_fetch_gcc() {
    local name target=$HOSTTYPE-conda-linux-gnu
    csis_conda_create "$1" "gxx_impl_linux-${HOSTTYPE#x86_}=$CSIS_GCC_VERSION" || return
    rm -f -- "$1"/lib/gcc/*/*/specs # it would write this directory into every program, as a run path
    for name in c++ g++ cc gcc; do
        install -D -m 755 /dev/stdin "$1/path/$name" <<SCRIPT || return
#!/bin/sh
exec "\${0%/*}/../bin/$target-$name" --sysroot=/ "\$@"
SCRIPT
    done
    # It is built like a cross compiler, and does not look for a linker on PATH.
    ln -s /usr/bin/ld.mold "$1/$target/bin/" && ln -sr -- "$1/bin/$target-gcov" "$1/path/gcov"
}

csis_fetch_cmake() { csis_conda_create "$1" "cmake=$CSIS_CMAKE_VERSION" && csis_offer_programs "$1" "$1"/bin/{cmake,ctest}; }

csis_fetch_python() {
    csis_conda_create "$1" "python=$CSIS_PYTHON_RELEASE" pip && csis_offer_programs "$1" "$1/bin/python3"
}
