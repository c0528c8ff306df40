#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# What ./test and ./run hand on, with stand-ins for cmake and ctest.
# shellcheck source=harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
mkdir -p "$work/checkout/packaging" "$work/checkout/examples/quickstart" "$work/bin" "$work/shared/data/age-vectors"
cp -r "$source_dir/run" "$source_dir/test" "$source_dir/.ci" "$work/checkout/"
cp -r "$source_dir"/packaging/{lib,main-job,compare_plans.py,debian-packages.txt} "$work/checkout/packaging/"
mkdir -p "$work/checkout/build/release"
(cd "$source_dir" && cp --parents tests/support/skips.py tests/expected-skips.txt tests/boot/make-guest.sh "$work/checkout/")
export CSIS_STUDIO_MODE=native CSIS_SANDBOX_PYTHON=/bin/true CSIS_STUDIO_ROOT=$work/cache/debian13
export CSIS_PROVIDER_MIRROR=$work
unset CSIS_AGE_VECTORS DISPLAY WAYLAND_DISPLAY
printf '#!/bin/sh\necho "cmake $*" >>"%s"\n' "$work/calls" >"$work/bin/cmake"
# shellcheck disable=SC2016 # expanded by the stand-in
printf '#!/bin/sh\necho "ctest $* CI=$CI vectors=$CSIS_AGE_VECTORS $QT_QPA_PLATFORM mirror=$CSIS_PROVIDER_MIRROR"\necho "<testsuite>$CTEST_RESULTS</testsuite>" >build/release/results.xml\nexit "${CTEST_STATUS:-0}"\n' >"$work/bin/ctest"
# shellcheck disable=SC2016 # expanded by the stand-in
printf '#!/bin/sh\nfor name; do echo "$name installed"; done\n' >"$work/bin/dpkg-query"
cat >"$work/bin/micromamba" <<'FAKE'
#!/bin/sh
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && cp /bin/true "$2/bin/tofu"
FAKE
mkdir "$work/checkout/packaging/lint"
echo 'import os, sys; sys.exit(int(os.environ.get("LINT_STATUS", 0)))' >"$work/checkout/packaging/lint/lint.py"
chmod +x "$work/bin"/*
export PATH=$work/bin:$PATH
cd "$work/checkout" || exit 1

out=$(CI='' ./test 2>/dev/null)
holds "the slow labels are left out" grep -qF -- '-LE ^(long|heavy|soak|bench|screenshots)$' <<<"$out"
holds "no window opens" grep -q offscreen <<<"$out"
same "configured and built once" 2 "$(wc -l <"$work/calls")"
out=$(./test -L bench 2>/dev/null)
lacks "a label chosen by hand is not left out" grep -q -- '-LE' <<<"$out"
out=$(./test -V -j4 2>/dev/null)
holds "other arguments choose nothing" grep -q -- '-LE.*-V -j4' <<<"$out"
lacks "one -j" grep -q -- '-j [0-9]' <<<"$out"
CTEST_STATUS=8 bash ./test >/dev/null 2>&1
same "failing tests fail the command" 8 $?
CTEST_STATUS=8 .ci/run >/dev/null 2>&1
same "and CI" 8 $?

pinned=$work/cache/providers-1/plugins
provider=registry.opentofu.org/hashicorp/aws/6.0.0/linux_amd64/terraform-provider-aws
install -D /bin/echo "$pinned/$provider"
mirror_of() { CSIS_PROVIDER_MIRROR=$1 bash ./test "${@:2}" 2>/dev/null | sed -n 's/.* mirror=//p'; }
launchers=$(mirror_of "$pinned")
lacks "the tests do not hash the pinned provider" cmp -s "$launchers/$provider" /bin/echo
same "but they start it" 'a  b' "$("$launchers/$provider" 'a  b')"
same "benchmarks get the packages" "$pinned" "$(mirror_of "$pinned" -L bench)"
same "the user's mirror is kept" "$work" "$(mirror_of "$work")"

out=$(.ci/run 2>/dev/null)
holds "CI runs the long tests" grep -qF -- '-LE ^(heavy|soak|bench|screenshots)$' <<<"$out"
holds "CI is set" grep -q 'CI=true' <<<"$out"
holds "data beside the checkout are named" grep -q "vectors=$work/shared/data/age-vectors" <<<"$out"
same "ctest speaks last" "$out" "$(tail -n 1 <<<"$out")"
lacks "a quick runner omits nothing" grep -q exclude-from-file <<<"$out"
CSIS_SLOW_BUILD_MINUTES=0 .ci/run >"$work/out" 2>&1
holds "a slow one omits the slowest tests" grep -q -- '-LE.*--exclude-from-file .*slowest-tests.txt' "$work/out"
holds "and names them" grep -qx '  stateplaces_http' "$work/out"
LINT_STATUS=1 .ci/run >/dev/null 2>&1
same "a lint failure fails CI" 1 $?
echo 'import signal, sys; sys.exit(signal.getsignal(signal.SIGINT) == signal.SIG_IGN)' >packaging/lint/lint.py
.ci/run >/dev/null 2>&1
same "the lint checks do not ignore Ctrl-C" 0 $?
CTEST_RESULTS='<testcase name="t"><skipped/></testcase>' .ci/run >/dev/null 2>&1
same "an unexpected skip fails CI" 1 $?
CI='' CTEST_RESULTS='<testcase name="t"><skipped/></testcase>' bash ./test >"$work/out" 2>&1
same "but not a developer's run" 0 $?
holds "which lists it" grep -q 'UNEXPECTED t' "$work/out"
out=$(CSIS_QEMU_GUEST=$work CSIS_PACKER_TOOLS=$work CSIS_KUBERNETES_TOOLS=$work ./test --heavy 2>/dev/null)
holds "heavy tests run alone" grep -qF -- '-L ^heavy$' <<<"$out"

./run nowhere >"$work/out" 2>&1
same "a tree that is not there" 1 $?
holds "is named" grep -q nowhere "$work/out"
./run --fast >"$work/out" 2>&1
same "an unknown option" 2 $?

mkdir -p build/release/app
cat >build/release/app/cs-image-system <<'FAKE'
#!/usr/bin/env bash
[ "$3" != run ] || echo '{"event": "plan", "root": "disks", "counts": {}}' >"${!#}"
FAKE
chmod +x build/release/app/cs-image-system
out=$(TMPDIR=$work ./run 2>/dev/null)
same "without a display the main job runs" 0 $?
holds "on the default tree" grep -q "copy of $work/checkout/examples/quickstart" <<<"$out"
same "only the program is built" "cmake --build $PWD/build/release --target cs-image-system" "$(tail -n 1 "$work/calls")"
finish
