# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The test data that is not in this repository. CONTRIBUTING.md gives its sources.

# csis_require_test_data: exports the location of each set, or exits after naming those that are missing or empty.
csis_require_test_data() {
    local name variable folder missing=
    for name in age-vectors hcl-specsuite reference-errors reference-trees; do
        variable=CSIS_${name^^}
        variable=${variable//-/_}
        folder=$(realpath -m -- "${!variable:-$CSIS_TOP/../shared/data/$name}")
        export "$variable=$folder"
        if [ -z "$(ls -A -- "$folder/" 2>/dev/null)" ]; then
            csis_say "the test data $name is missing. Put it in $folder, or set $variable."
            missing=1
        fi
    done
    [ -z "$missing" ] || csis_die "CI requires all test data; see CONTRIBUTING.md. './test --long' runs without it."
}
