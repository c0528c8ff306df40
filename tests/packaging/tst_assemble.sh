#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Builds the packages, then uses the CLI archive from another directory as a new user.
# shellcheck source=harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
for tool in dpkg-shlibdeps patchelf tofu; do
    command -v "$tool" >/dev/null || {
        echo "skipped: $tool is not installed"
        exit 77
    }
done
"$source_dir/packaging/assemble" "$1" "$work/out" || exit 1
cd "$work/out" || exit 1
holds "the checksums match" sha256sum --quiet -c SHA256SUMS
for name in cs-image-system csis-state-server; do
    depends=$(dpkg-deb -f "$name"_*.deb Depends)
    holds "$name depends on Qt Core" grep -q libqt6core <<<"$depends"
    lacks "$name needs no GUI library" grep -E 'gui|widgets|libgl[x1]|x11' <<<"$depends"
done
same "no file is in two packages" "" "$(for deb in *.deb; do dpkg-deb --fsys-tarfile "$deb" | tar -t; done | grep -v '/$' | sort | uniq -d)"
version=$("$1/app/csis-state-server" --version)
same "the packages have the programs' version" "$version" "$(for deb in *.deb; do dpkg-deb -f "$deb" Version; done | sort -u)"
holds "and so has the archive" test -f "cs-image-system-$version-linux-$(uname -m).tar.gz"
dpkg-deb -x csis-state-server_*.deb server
same "the units start the packaged program" ExecStart=/usr/bin/csis-state-server "$(grep -rho '^ExecStart=[^ ]*' server/usr/lib | sort -u)"

mkdir "$work/moved here" "$work/bin"
tar -xzf ./*.tar.gz -C "$work/moved here" --strip-components=1
cli="$work/moved here/bin/cs-image-system"
same "only glibc comes from the system" "" "$(ldd "$cli" | grep '=>' | grep -vE 'moved here|lib(c|m|resolv)\.so')"

# The download is simulated: micromamba links the OpenTofu of the tests.
cat >"$work/bin/micromamba" <<FAKE
#!/bin/sh
while [ "\$1" != --prefix ]; do shift; done
mkdir -p "\$2/bin" && ln -s "$(command -v tofu)" "\$2/bin/tofu"
FAKE
chmod +x "$work/bin/micromamba"
cp -sn /usr/bin/* "$work/bin" 2>/dev/null
rm -f "$work/bin/tofu" "$work/bin/terraform"
user() { env -i HOME="$HOME" PATH="$work/bin" LANG=C.UTF-8 AWS_EC2_METADATA_DISABLED=true PIP_NO_INDEX=1 "$@" 2>&1; }

holds "a project is created" user "$cli" init-config "$work/project" --from quickstart
cd "$work/project" || exit 1
holds "it is valid before OpenTofu is installed" user "$cli" validate
lacks "downloads can be turned off" user CSIS_NO_DOWNLOAD=1 "$cli" setup
holds "a failed emulator download is explained" grep -q 'cannot install the AWS emulator' <<<"$(user "$cli" sandbox start)"
python3 -m venv --without-pip "$work/empty"
holds "a Python without the emulator is explained" grep -q 'moto is not installed' \
    <<<"$(user CSIS_SANDBOX_PYTHON="$work/empty/bin/python" "$cli" sandbox start)"
rm instances/* storages/* # no root modules, so no provider is needed
holds "the first run installs OpenTofu" grep -q 'installing OpenTofu' <<<"$(user "$cli" generate --target sandbox)"
same "and it is found afterwards" "opentofu: $HOME/.cache/csis-studio/bin/tofu" "$(user "$cli" setup --no-emulator)"
finish
