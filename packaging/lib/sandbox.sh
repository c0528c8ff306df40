# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The AWS emulator in a Python environment of its own, pinned with hashes; made beside the private root.

CSIS_REQUIREMENTS=${CSIS_REQUIREMENTS:-$CSIS_TOP/packaging/sandbox/requirements.txt}

# csis_python_fits VERSION: whether every package in requirements.txt accepts this Python.
# The Debian packages and the bundle run the emulator with Debian 13's Python, which is 3.13.
csis_python_fits() {
    case $1 in
    3.14.1) return 1 ;;
    3.13.* | 3.14.* | 3.15.*) ;;
    *) return 1 ;;
    esac
}

# csis_choose_python: sets CSIS_PYTHON and CSIS_PYTHON_VERSION. The first python3 on PATH may belong to pyenv or conda.
csis_choose_python() {
    local found=''
    for CSIS_PYTHON in python3 "${CSIS_SYSTEM_PYTHON:-/usr/bin/python3}" python3.15 python3.14 python3.13; do
        CSIS_PYTHON_VERSION=$(csis_in "$CSIS_PYTHON" -c 'import sys; print("%d.%d.%d" % sys.version_info[:3])' 2>/dev/null) || continue
        if ! csis_python_fits "$CSIS_PYTHON_VERSION"; then
            found+="${found:+, }$CSIS_PYTHON is $CSIS_PYTHON_VERSION"
        elif ! csis_in "$CSIS_PYTHON" -c 'import pip, venv' >/dev/null 2>&1; then
            found+="${found:+, }$CSIS_PYTHON has no pip"
        else
            return 0
        fi
    done
    csis_die "the sandbox needs Python 3.13, 3.14 or 3.15 (not 3.14.1) with pip, but ${found:-there is no python3}." \
        "Put one on PATH; on Debian 13, install python3-venv and python3-pip."
}

# csis_sandbox_works FOLDER: its Python is a link, which dangles once the bundle that it came from is moved or deleted.
csis_sandbox_works() { [ -e "$1/.complete" ] && csis_in test -x "$1/bin/python"; }

# csis_ensure_sandbox: makes it where it is missing and exports where it is.
csis_ensure_sandbox() {
    export CSIS_SANDBOX_LAUNCHER=${CSIS_SANDBOX_LAUNCHER:-$CSIS_TOP/packaging/sandbox/launcher.py}
    [ -z "${CSIS_SANDBOX_PYTHON:-}" ] || return 0
    csis_make_cache
    local name venv
    csis_choose_python
    name=$({ echo "python ${CSIS_PYTHON_VERSION%.*}"; cat "$CSIS_REQUIREMENTS"; } | csis_hash)
    venv=$CSIS_CACHE/sandbox-venv-$name
    if ! csis_sandbox_works "$venv"; then
        [ -z "${CSIS_INSTALLS_NOTHING:-}" ] || return 1
        csis_begin_work "$CSIS_CACHE/sandbox-venv.lock"
        # another start may have made it meanwhile
        csis_sandbox_works "$venv" || csis_make_sandbox "$venv"
        csis_end_work
    fi
    export CSIS_SANDBOX_PYTHON=$venv/bin/python
}

# Exports the emulator if it is installed already. The subshell may end for lack of a suitable Python.
csis_use_installed_sandbox() {
    local python
    python=$(CSIS_INSTALLS_NOTHING=1 csis_ensure_sandbox 2>/dev/null && echo "$CSIS_SANDBOX_PYTHON") || return 0
    export CSIS_SANDBOX_PYTHON=$python
    csis_ensure_sandbox
}

csis_make_sandbox() {
    local venv=$1 new left log=$CSIS_CACHE/sandbox-venv.log
    for left in "$CSIS_CACHE"/sandbox-venv-*.new.*; do
        [ ! -e "$left" ] || rm -rf -- "$left"
    done
    new=$(mktemp -d "$venv.new.XXXXXX") || exit 1
    CSIS_UNFINISHED=$new
    csis_say "installing the AWS emulator in $venv (first use only, about 30 seconds)"
    : >"$log"
    # pip of the environment around it fills it; one of its own would only cost time
    if ! csis_work "$log" csis_in "$CSIS_PYTHON" -m venv --without-pip "$new" ||
        ! csis_work "$log" csis_in "$CSIS_PYTHON" -m pip --python "$new/bin/python" install --no-input --quiet \
            --disable-pip-version-check --require-hashes -r "$CSIS_REQUIREMENTS"; then
        tail -n 15 "$log" >&2
        csis_die "cannot install the AWS emulator with Python $CSIS_PYTHON_VERSION: $(tail -n 1 "$log") (log: $log)"
    fi
    # Only the interpreter survives a rename; the other programs name the folder they were made in.
    find "$new/bin" -mindepth 1 ! -name 'python*' -delete
    : >"$new/.complete"
    [ ! -e "$venv" ] || rm -rf -- "$venv"
    mv -T -- "$new" "$venv"
    CSIS_UNFINISHED=''
}
