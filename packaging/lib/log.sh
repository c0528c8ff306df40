# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Keeps the output of long steps in the file CSIS_LOG. Without that variable, they print to standard error.

# csis_logged COMMAND...: if the command fails, prints its first build error, or else its last lines.
csis_logged() {
    if [ -z "${CSIS_LOG:-}" ]; then
        "$@" >&2
        return
    fi
    local start output status=0
    printf '\n$ %s\n' "$*" >>"$CSIS_LOG"
    start=$(wc -l <"$CSIS_LOG")
    "$@" >>"$CSIS_LOG" 2>&1 || status=$?
    if [ "$status" != 0 ]; then
        output=$(tail -n "+$((start + 1))" "$CSIS_LOG")
        { grep -a -m 1 -A 30 '^FAILED: ' <<<"$output" || tail -n 30 <<<"$output"; } | cut -c 1-400 >&2
        echo "The full output is in $CSIS_LOG" >&2
    fi
    return "$status"
}

# csis_start_progress [SECONDS]: reports progress once a minute, until csis_stop_progress or the end of this shell.
csis_start_progress() {
    local interval=${1:-60} ticks=0 step
    while sleep 1 2>/dev/null && kill -0 $$ 2>/dev/null; do
        ((++ticks % interval == 0)) || continue
        step=$(tail -n 1 "$CSIS_LOG" | sed -nE 's|^\[([0-9]+)/([0-9]+)\].*|, at build step \1 of \2|p')
        csis_say "  still working after $((SECONDS / 60)) min$step"
    done >/dev/null &
    CSIS_PROGRESS=$!
}

csis_stop_progress() { kill "$CSIS_PROGRESS" 2>/dev/null || true; }
