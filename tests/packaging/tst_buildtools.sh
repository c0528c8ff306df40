#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Which compiler, CMake and Python a build gets. The tools and micromamba are simulated.
# shellcheck disable=SC2016 # the simulated programs expand their own variables
# shellcheck source=tests/packaging/harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
export CSIS_STUDIO_ROOT=$work/cache/debian13 PATH=$work/bin:/usr/bin:/bin
unset CXX CSIS_SANDBOX_PYTHON

program() { printf '#!/bin/sh\n%s\n' "$2" | install -D -m 755 /dev/stdin "$work/bin/$1"; }
# versions: prints what the three tools say in the environment, or the error.
versions() {
    bash -euo pipefail -c 'source "$0/packaging/lib/setup.sh"; csis_ensure_build_tools
        for name in c++ cmake python3; do csis_in "$name" --version; done' "$source_dir" 2>"$work/messages" | paste -sd,
}

program c++ 'echo "c++ (Debian 16.1.0-3) 16.1.0"'
program cmake 'echo "cmake version 4.10.0"'
program python3 'echo "Python 3.15.0"'
same "new enough tools are used" "c++ (Debian 16.1.0-3) 16.1.0,cmake version 4.10.0,Python 3.15.0" "$(versions)"

program c++ 'echo "c++ (Debian 14.2.0-19) 14.2.0"'
program python3 'echo "Python 3.9.2"'
same "an old compiler stops the setup" "" "$(versions)"
holds "with both remedies" grep -q 'needs GCC 16 or later (found 14.2.0).*first on PATH, or install micromamba' "$work/messages"
CXX=g++-16 versions >/dev/null
holds "a compiler in CXX is left to CMake" grep -q 'needs Python 3.15 or later (found 3.9.2)' "$work/messages"

program micromamba 'while [ "$1" != --prefix ]; do shift; done
mkdir -p "$2/bin" "$2/$(uname -m)-conda-linux-gnu/bin"
for name in python3 "$(uname -m)-conda-linux-gnu-c++"; do printf "#!/bin/sh\necho %s\n" "${3%%[_=]*}" >"$2/bin/$name"; done
chmod +x "$2"/bin/*'
same "only the old ones are installed" "gxx,cmake version 4.10.0,python" "$(versions)"
rm "$work/bin/micromamba"
same "and they stay usable" "gxx,cmake version 4.10.0,python" "$(versions)"
finish
