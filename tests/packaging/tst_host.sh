#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Set-up on a user's computer: what is checked first, and what Studio sees. The system's programs are simulated.
# shellcheck disable=SC2016 # the simulated programs expand their own variables
# shellcheck source=tests/packaging/harness.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/harness.sh"
fake_mmdebstrap
export CSIS_STUDIO_ROOT=$work/cache/debian13 CSIS_STUDIO_MODE=root CSIS_PROC=$work/proc CSIS_ETC=$work/etc
mkdir -p "$work/proc/sys/kernel" "$work/etc"

program() { printf '#!/bin/sh\n%s\n' "$2" >"$work/bin/$1" && chmod +x "$work/bin/$1"; }
# scripts COMMANDS: runs them as ./run would, and keeps their output in $said.
scripts() { said=$(bash -euo pipefail -c "source '$source_dir/packaging/lib/setup.sh'; csis_need_host_packages() { :; }; $1" 2>&1); }
says() { holds "$1: $said" grep -qF -- "$2" <<<"$said"; }

program bwrap 'exit 1'
program unshare 'exit 1'
program id 'echo 0'
lacks "a container that cannot mount" scripts csis_setup
says "gets its options" "--cap-add SYS_ADMIN"
program id 'if [ "$1" = -u ]; then echo 1000; else echo directory-user; fi'
echo 1 >"$work/proc/sys/kernel/apparmor_restrict_unprivileged_userns"
lacks "AppArmor" scripts csis_setup
says "gets a profile for bubblewrap alone" "profile bwrap $work/bin/bwrap flags=(unconfined) { userns, }"
program bwrap 'exit 0'
echo other:2100000000:65536 >"$work/etc/subuid"
echo directory-user:100000:65536 >"$work/etc/subgid"
lacks "no subordinate IDs" scripts csis_setup
says "gets a free range" "echo directory-user:2100065536:65536 | sudo tee -a $work/etc/subuid"
lacks "for the file that lacks one" grep -q subgid <<<"$said"
same "nothing was built before these checks" 0 "$(calls)"

mkdir -p "$HOME/.terraform.d/plugin-cache/registry.terraform.io/hashicorp/aws"
program dpkg-query 'for name; do echo "$name installed"; done | grep -v ^postgresql'
program tofu 'exit 0'
program sudo 'while [ "$1" = -n ]; do shift; done; "$@"'
program apt-get "echo \"\$* \$(cat $work/etc/postgresql-common/*/* 2>/dev/null)\" >>$work/apt"
CSIS_STUDIO_MODE=native CSIS_SANDBOX_PYTHON=/bin/true CSIS_PURPOSE=studio scripts 'csis_setup; echo "mirror=${CSIS_PROVIDER_MIRROR:-}."'
says "a plugin cache is not a mirror" "mirror=."
lacks "./run installs no database" test -e "$work/apt"
scripts 'csis_ensure_native long'
holds "the tests' database gets no cluster" grep -q ' postgresql create_main_cluster = false' "$work/apt"
same "and the setting does not stay" "" "$(find "$work/etc/postgresql-common" -type f)"

mkdir -p "$work/aws-cli" "$work/mirror" "$CSIS_STUDIO_ROOT"
: >"$CSIS_STUDIO_ROOT/.csis-recipe"
cp /bin/true "$work/aws-cli/aws"
ln -s "$work/aws-cli/aws" "$work/bin/aws"
ln -s /usr/share/zoneinfo/Europe/Berlin "$work/etc/localtime"
echo "provider_installation { filesystem_mirror { path = \"$work/mirror\" } }" >"$HOME/.tofurc"
program bwrap 'echo "$*"'
unset TZ
AWS_CONFIG_FILE=/etc/dpkg/dpkg.cfg scripts 'csis_choose_entry; csis_plan_mounts; csis_expose_desktop .; csis_in studio'
says "the user's AWS CLI comes before Debian's" "PATH=/run/csis/bin:$work/cache/host-bin:/usr/bin:/usr/sbin:$work/bin:"
same "through a link" "$work/aws-cli/aws" "$(readlink "$work/cache/host-bin/aws")"
says "programs of the system" "--ro-bind /usr/bin /run/host/bin"
says "programs that the user installed" "--ro-bind /usr/local /usr/local"
says "projects on other disks" "--bind /mnt /mnt"
says "a file that a variable names" "--ro-bind /etc/dpkg/dpkg.cfg /etc/dpkg/dpkg.cfg"
says "the time zone" "TZ=Europe/Berlin"
scripts csis_configured_mirrors
same "the mirror that OpenTofu is configured with" "$work/mirror" "$said"

entry=$source_dir/packaging/io.github.csis_studio.CsisStudio
lacks "Studio claims no file type" grep -q ^MimeType "$entry.desktop"
holds "the desktop file is valid" desktop-file-validate "$entry.desktop"
appstreamcli validate --no-net "$entry.metainfo.xml" >"$work/appstream"
same "the only problem of the metadata is the missing home page" "" "$(grep '^[EW]:' "$work/appstream" | grep -v url-homepage-missing)"
finish
