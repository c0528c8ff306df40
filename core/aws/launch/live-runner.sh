# shellcheck shell=sh
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# `run TASK` runs one task of a live update in its own bash, after the functions in $FUNCTIONS, and shows the end of its
# output if it fails. Both are in base64, because Systems Manager would expand {{...}} in user text.

run() {
  log=$(mktemp -p /dev/shm)
  bash -c "set -euo pipefail
fail() { echo \"\$1\"; exit 1; }
PATH=\$PATH:/usr/local/sbin:/usr/sbin:/sbin CSIS_MOUNT_WAIT=\${CSIS_MOUNT_WAIT:-90}
$(echo "$FUNCTIONS" | base64 -d)
$(echo "$1" | base64 -d)" </dev/null >"$log" 2>&1
  code=$?
  [ $code = 0 ] || tail -n 4 "$log" >&2
  rm -f "$log"
  return $code
}
