#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The main job without a window: order of the steps, its exit code, the sandbox's end, and that the tree is untouched.
# shellcheck source=harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
mkdir -p "$work/tree/cfg" "$work/tool" "$work/tmp"
echo 'config: {}' >"$work/tree/cfg/_config.yml"
export TMPDIR=$work/tmp
cat >"$work/program" <<'FAKE'
#!/usr/bin/env bash
shift 2 # --root-dir COPY
call=$*
echo "${call% --events *}" >>"$CALLS"
plan() { printf '{"event": "plan", "root": "%s", "counts": {"create": %d, "unchanged": 1}}\n' "$@"; }
case $call in
*--apply*)
    plan disks 2 >"${!#}"
    printf '{"event": "resource-progress", "root": "disks", "address": "volume.data", "action": "create", "state": "%s"}\n' \
        running done >>"${!#}"
    ;;
*--until*) plan "${SECOND_ROOT:-disks}" "${SECOND_CHANGES:-0}" >"${!#}" ;;
esac
seq -f "detail %g of $1" 500
case " $FAILING " in *" $1 "*) echo "the cause in $1" >&2 && exit 3 ;; esac
FAKE
chmod +x "$work/program"
export CALLS=$work/calls
printf '#!/bin/sh\n' >"$work/tool/tofu"
chmod +x "$work/tool/tofu"

# job FAILING-STEPS PATH: sets status, output and steps
job() {
    : >"$CALLS"
    output=$(FAILING=$1 PATH=$2 bash "$source_dir/packaging/main-job" "$work/program" "$work/tree" 2>&1)
    status=$?
    steps=$(paste -sd'|' "$CALLS")
}
bare=$work/bare
mkdir -p "$bare"
for name in bash realpath dirname basename mktemp tar grep sed sort find mkdir paste cat python3 wc tail cut seq; do
    ln -s "$(command -v "$name")" "$bare/$name"
done

before=$(find "$work/tree" -printf '%p %T@\n')
job '' "$work/tool:$bare"
same "all well" 0 "$status"
run='run storage instance-image --no-dry-run --target sandbox'
same "the steps" \
    "validate|$run --apply|$run --until gate|sandbox stop" "$steps"
holds "the copy is printed" grep -qE "Copy: +$work/tmp/csis-run\." <<<"$output"
same "what was applied is listed once" 1 "$(grep -c 'created volume.data' <<<"$output")"
holds "and so is the empty plan" grep -q 'second plan: no changes' <<<"$output"
lacks "the details are not printed" grep -q detail <<<"$output"
same "but logged" 2000 "$(grep -c ^detail "$(sed -n 's/^Log: //p' <<<"$output")")"
same "the tree is untouched" "$before" "$(find "$work/tree" -printf '%p %T@\n')"

job '' "$bare"
same "a missing tool is a failure" 1 "$status"
lacks "and no success is claimed" grep -q 'Everything worked' <<<"$output"

SECOND_CHANGES=1 job '' "$work/tool:$bare"
same "a second plan with changes" 1 "$status"
holds "is shown" grep -q 'second plan: 1 to create' <<<"$output"
SECOND_ROOT=other job '' "$work/tool:$bare"
same "a root module that was not planned again" 1 "$status"

job validate "$work/tool:$bare"
same "a tree with mistakes" 1 "$status"
same "is not generated" 'validate' "$steps"

job run "$work/tool:$bare"
same "a refused plan" 1 "$status"
holds "shows its cause" grep -q 'the cause in run' <<<"$output"
holds "within two screens" test "$(wc -l <<<"$output")" -lt 50
holds "the sandbox is stopped all the same" grep -q 'sandbox stop' <<<"$steps"

job sandbox "$work/tool:$bare"
same "a sandbox that does not stop" 1 "$status"
finish
