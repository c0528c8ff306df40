#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# ./test, ./run and the CI scripts, with the real CMake and csis_test() on a small project that needs no compiler.
# shellcheck source=harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
mkdir -p "$work"/checkout/{packaging/lint,examples/quickstart} "$work/bin" \
    "$work"/shared/data/{age-vectors,hcl-specsuite,reference-errors,reference-trees}/case
(cd "$source_dir" && cp -r --parents run test .ci CMakePresets.json packaging/{devshell,lib,cmake,test-tools,main-job,compare_plans.py,debian-packages.txt} \
    tests/{support/{skips,slowest}.py,expected-skips.txt,boot/make-guest.sh} "$work/checkout/")
export CSIS_STUDIO_MODE=native CSIS_SANDBOX_PYTHON=/bin/true CSIS_STUDIO_ROOT=$work/cache/debian13 TMPDIR=$work WORK=$work
export CSIS_PROVIDER_MIRROR=$work CSIS_QEMU_GUEST=$work CSIS_PACKER_TOOLS=$work CSIS_KUBERNETES_TOOLS=$work
unset CSIS_{AGE_VECTORS,HCL_SPECSUITE,REFERENCE_ERRORS,REFERENCE_TREES,PRESET,WERROR,TEST_SHIPPED_OPENTOFU} CI DISPLAY WAYLAND_DISPLAY
cd "$work/checkout" || exit 1

# shellcheck disable=SC2016 # expanded by the stand-in
printf '#!/bin/sh\nfor name; do echo "$name installed"; done\n' >"$work/bin/dpkg-query"
cat >"$work/bin/micromamba" <<'FAKE'
#!/bin/sh
[ -z "$OFFLINE" ] || exit 1
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" && printf '#!/bin/sh\necho %s\n' "$3" >"$2/bin/tofu" && chmod +x "$2/bin/tofu"
FAKE
printf '#!/bin/sh\n' >"$work/bin/npm"
cat >"$work/bin/fake-compiler" <<'FAKE'
#!/bin/sh
echo "${PWD##*/}/$1" >>"$WORK/built"
[ -z "$BROKEN" ] || echo 'error: the cause'
seq -f 'compiler note %g' 100
[ -z "$BROKEN" ] && install -D "$WORK/bin/fake-program" "app/$1"
FAKE
cat >"$work/bin/fake-test" <<'FAKE'
#!/bin/sh
echo "${PWD##*/}/$1" >>"$WORK/ran"
printf '%s\n' "mirror=$CSIS_PROVIDER_MIRROR" "vectors=$CSIS_AGE_VECTORS" "platform=$QT_QPA_PLATFORM" "update=$CSIS_UPDATE_GOLDEN" \
    "$(tofu)" >"$WORK/$1.seen"
case $1 in "$FAILING") exit 1 ;; "$SKIPPED") exit 77 ;; esac
FAKE
cat >"$work/bin/fake-program" <<'FAKE'
#!/usr/bin/env bash
[ "$3" != run ] || echo '{"event": "plan", "root": "disks", "counts": {}}' >"${!#}"
FAKE
cat >CMakeLists.txt <<'PROJECT'
cmake_minimum_required(VERSION 4.4)
project(sample NONE)
enable_testing()
add_library(Qt6::Test INTERFACE IMPORTED)
set(CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/packaging/cmake)
include(CsisTest)
add_custom_target(cs-image-system COMMAND fake-compiler cs-image-system)
foreach(name unit slow e2e long heavy soak bench screenshots extended)
  add_custom_target(${name} COMMAND fake-compiler ${name})
  csis_test(${name} COMMAND fake-test ${name} NEEDS ${name} LABELS ${name})
endforeach()
set_tests_properties(e2e PROPERTIES FIXTURES_SETUP pictures LABELS "e2e;basic")
set_tests_properties(slow PROPERTIES LABELS "slow;update")
set_tests_properties(extended PROPERTIES LABELS "long;extended")
add_custom_target(sweep COMMAND fake-compiler sweep)
csis_test(sweep COMMAND fake-test sweep NEEDS sweep LABELS soak sweep)
set_tests_properties(screenshots PROPERTIES FIXTURES_REQUIRED pictures)
PROJECT
echo 'import os, signal, sys; sys.exit("LINT_FAILS" in os.environ or signal.getsignal(signal.SIGINT) == signal.SIG_IGN)' >packaging/lint/lint.py
chmod +x "$work/bin"/*
export PATH=$work/bin:$PATH

# expect STATUS TESTS COMMAND...: the command must build and run exactly these tests, given as PRESET/NAME.
expect() {
    : >"$work/built"
    : >"$work/ran"
    "${@:3}" >"$work/out" 2>&1
    same "exit code of ${*:3}" "$1" $?
    same "run by ${*:3}" "$2" "$(sort "$work/ran" | xargs)"
    same "built by ${*:3}" "$(xargs <<<"${BUILT:-$2}")" "$(sort "$work/built" | xargs)"
}
# shellcheck disable=SC2317 # called through holds and lacks
printed() { grep -qE -- "$1" "$work/out"; }
seen() { sed -n "s/^$2=//p" "$work/$1.seen"; }

installed() { find "$work/cache" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' 2>/dev/null | sed 's/-.*//' | sort -u | xargs; }
CSIS_SANDBOX_PYTHON='' expect 0 '' packaging/devshell cmake --preset dev
same "a build installs no tool and no emulator" '' "$(installed)"
expect 0 dev/unit packaging/devshell sh -c 'cmake --build --preset dev --target tst_unit && ctest --preset dev -R unit'
BUILT=' ' expect 0 dev/unit packaging/devshell ctest --preset dev -R unit
same "a fast test installs only OpenTofu" opentofu "$(installed)"
BUILT=' ' expect 0 dev/e2e packaging/devshell ctest --preset dev -R e2e
same "a scenario installs the rest" 'node opentofu tools' "$(installed)"
holds "and any command finds what is installed" packaging/devshell sh -c 'env | grep -q ^CSIS_NODE_TOOLS='
rm -r "$work/cache"

expect 0 'check/e2e check/unit' ./test -V -j4
holds "the rest is named" printed '--long adds the other 2 tests'
same "only what these tests need is installed" '' "$(find "$work/cache" -name 'tools-*' -o -name 'node-*')"
lacks "a warning does not stop a newcomer" grep -q WARNING_AS_ERROR build/check/CMakeCache.txt
same "no window opens" offscreen "$(seen unit platform)"
same "the user's mirror is kept" "$work" "$(seen unit mirror)"
expect 0 check/unit ./test --quick
expect 0 'check/slow check/unit' ./test --first-pass
same "expected output is only compared" '' "$(seen slow update)"
expect 0 check/slow ./test --update
same "unless it is to be rewritten" 1 "$(seen slow update)"
expect 0 check/soak ./test --update -R soak
expect 0 check/extended ./test --extended
expect 0 check/soak ./test -R soak
expect 0 check/slow ./test -I 2,2 -Q
expect 0 'check/e2e check/screenshots' ./test -L screenshots
expect 0 'check/long check/unit' ./test -LE 'slow|e2e' --long
expect 0 check/heavy ./test --heavy
expect 0 '' ./test -N -R bench
holds "-N lists the tests" printed '#7: bench'
expect 1 '' ./test -R nothing
expect 1 '' ./test --rerun-failed
FAILING=unit expect 8 'check/unit release/bench' ./test -R 'unit|ben'
expect 0 check/unit ./test --rerun-failed
BROKEN=1 BUILT=check/unit expect 1 '' ./test -R unit
SKIPPED=unit expect 0 check/unit ./test --quick
holds "a skip is listed" printed 'UNEXPECTED unit'
echo 'csis_test(added COMMAND fake-test soak NEEDS soak LABELS screenshots soak)' >>CMakeLists.txt
expect 0 check/soak ./test -R added
sed -i '$d' CMakeLists.txt
BUILT=$(echo check/{e2e,extended,heavy,long,screenshots,slow,unit}) expect 0 '' cmake --build build/check

pinned=$work/cache/providers-1/plugins
provider=registry.opentofu.org/hashicorp/aws/6.0.0/linux_amd64/terraform-provider-aws
install -D /bin/echo "$pinned/$provider"
CSIS_PROVIDER_MIRROR=$pinned expect 0 'check/unit release/bench' ./test -I 1,7,6
lacks "the tests do not hash the pinned provider" cmp -s "$(seen unit mirror)/$provider" /bin/echo
same "but they start it" 'a  b' "$("$(seen unit mirror)/$provider" 'a  b')"
same "benchmarks get the packages" "$pinned" "$(seen bench mirror)"

ci='check/e2e check/long check/slow check/unit'
expect 0 "$ci" .ci/run
same "the data beside the checkout is used" "$work/shared/data/age-vectors" "$(seen unit vectors)"
holds "a warning fails CI" grep -q 'WARNING_AS_ERROR.*=ON' build/check/CMakeCache.txt
same "the scenarios come last" 'check/e2e check/long' "$(tail -n 2 "$work/ran" | sort | xargs)"
same "the run ends with its slowest tests" 'e2e long slow unit' "$(tail -n 4 "$work/out" | sed -n 's/^ *[0-9]* s  //p' | sort | xargs)"
FAILING=slow expect 8 'check/slow check/unit' .ci/run
holds "a cheap failure is reported at once" printed 'first pass failed, so 2 scenarios did not run'
FAILING=long expect 8 "$ci" .ci/run
SKIPPED=long expect 1 "$ci" .ci/run
LINT_FAILS=1 expect 1 "$ci" .ci/run
mkdir "$work/empty"
CSIS_AGE_VECTORS=$work/empty CSIS_HCL_SPECSUITE=$work/none expect 1 '' .ci/run
same "missing and empty data are named" 2 "$(grep -cE '(age-vectors|hcl-specsuite) is missing' "$work/out")"
mv "$work/shared" "$work/elsewhere"
expect 0 "$ci" .ci/run
same "a lone clone passes without the data" '' "$(seen unit vectors)"
expect 1 '' .ci/full soak
mv "$work/elsewhere" "$work/shared"

OFFLINE=1 expect 1 release/soak .ci/full shipped soak
holds "a stage that cannot run fails" printed 'shipped +FAILED'
holds "the next one still runs" printed 'soak +passed'
holds "and the others are not reported as passed" printed 'asan +not selected'
SKIPPED=bench expect 1 release/bench .ci/full bench
install -D /bin/true tests/packaging/clean-systems.sh
expect 0 "$(echo check/{extended,sweep} dev-asan/{e2e,extended,long,slow,unit} release/{bench,e2e,extended,heavy,long,slow,soak,unit})" .ci/full
holds "the packages are tried too" printed 'packages +passed'
expect 0 release/unit .ci/full shipped -- -R unit
holds "the shipped OpenTofu is tested" grep -qx "CSIS_OPENTOFU_VERSION=$(seen unit opentofu)" packaging/lib/opentofu.sh
expect 2 '' .ci/full nothing

expect 1 '' ./run nowhere
holds "a missing project is named" printed nowhere
expect 2 '' ./run --fast
BUILT=check/cs-image-system expect 0 '' ./run
holds "without a display, the quickstart is applied" printed "copy of $PWD/examples/quickstart"
lacks "the build is not printed" printed 'compiler note'
holds "but logged" grep -q 'compiler note 100' "$(sed -n 's/^Log: //p' "$work/out")"
BROKEN=1 BUILT=check/cs-image-system expect 1 '' ./run --headless
holds "a failed build shows its cause" printed 'error: the cause'
lacks "and does not run the old program" printed 'copy of'

echo '[3/7] Building' >"$work/log"
CSIS_LOG=$work/log expect 0 '' timeout 100 bash -c \
    "source packaging/lib/setup.sh; csis_start_progress 1; until [ -s '$work/out' ]; do sleep 0.1; done; csis_stop_progress"
holds "a long build reports its progress" printed 'build step 3 of 7'
finish
