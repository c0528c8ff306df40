# shellcheck shell=bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# The versions of OpenTofu, Terraform, the providers, Vault, Node.js and the AWS CLI that ./run and ./test use.

CSIS_TESTED_OPENTOFU=1.11.5
CSIS_AWS_PROVIDER_VERSION=6.46.0
CSIS_PROVIDERS=("aws=$CSIS_AWS_PROVIDER_VERSION" archive=2.8.0 external=2.4.0 local=2.9.0 null=3.3.0 random=3.9.0)
CSIS_CURRENT_TOOLS=(terraform=1.15.5 vault=2.0.1)
CSIS_OLDEST_TOOLS=(terraform=1.11.2 terraform-provider-aws=5.100.0)
CSIS_NODE=nodejs=26.10.0
CSIS_AWS_CLI_PACKAGE=awscli=2.36.47
CSIS_GUEST_PYTHON=python=3.9 # that of Amazon Linux 2023
CSIS_KUBERNETES=(kubernetes-server=1.34.3 etcd terraform-provider-kubernetes=3.1.0)

# csis_ensure_toolchain PURPOSE PROJECT
#   studio    the user's OpenTofu, else the pinned one; projects choose their own provider versions
#   headless  the same, with the pinned providers where micromamba can install them
#   basic     the pinned OpenTofu and providers, for a plain ./test
#   test      everything, in the pinned versions
csis_ensure_toolchain() {
    local purpose=$1 project=$2
    case $purpose in '' | build | package) return 0 ;; basic) purpose="test" ;; esac
    if [ "$purpose" = test ] || ! csis_tool_runs tofu "$project"; then
        if ! csis_has_micromamba && ! command -v curl >/dev/null; then csis_apt_install curl ca-certificates; fi
        if [ "$purpose" = test ] && [ -n "${CSIS_TEST_SHIPPED_OPENTOFU:-}" ]; then
            csis_ensure_opentofu || csis_die "cannot install OpenTofu $CSIS_OPENTOFU_VERSION, which CSIS_TEST_SHIPPED_OPENTOFU requires"
        elif [ "$purpose" = test ] && csis_ensure_tested_opentofu; then
            :
        elif ! csis_ensure_opentofu && ! csis_fall_back_to_tested_opentofu; then
            csis_tool_runs tofu "$project" || csis_tool_runs terraform "$project" ||
                csis_die "cannot install OpenTofu. Check your network connection, or install it yourself and add it to PATH."
            csis_say "cannot install OpenTofu $CSIS_OPENTOFU_VERSION; using the tofu or terraform on PATH"
        fi
    fi
    case $purpose in
    headless) if csis_has_micromamba; then csis_ensure_providers CSIS_PROVIDER_MIRROR; fi ;;
    test)
        csis_ensure_providers CSIS_PROVIDER_MIRROR
        [ "$1" = basic ] || csis_ensure_test_tools
        ;;
    esac
}

# Exports the tools of the tests that are installed already, and installs none.
csis_use_installed_tools() {
    # shellcheck disable=SC2034 # read by csis_install_once
    local CSIS_INSTALLS_NOTHING=1
    {
        csis_ensure_tested_opentofu || true
        csis_ensure_providers CSIS_PROVIDER_MIRROR
        csis_ensure_test_tools
    } 2>/dev/null
}

# The build of conda-forge that the tests use.
csis_ensure_tested_opentofu() {
    local name=opentofu-$CSIS_TESTED_OPENTOFU
    csis_has_micromamba || return
    csis_install_once "$name" "OpenTofu $CSIS_TESTED_OPENTOFU" csis_conda_create "opentofu=$CSIS_TESTED_OPENTOFU" || return
    export PATH=$CSIS_CACHE/$name/bin:$PATH
}

csis_fall_back_to_tested_opentofu() {
    csis_ensure_tested_opentofu || return
    csis_say "warning: cannot install OpenTofu $CSIS_OPENTOFU_VERSION; using $CSIS_TESTED_OPENTOFU, which no longer gets security fixes"
}

# csis_tool_runs NAME PROJECT: a version manager's shim may be on PATH with no version selected.
csis_tool_runs() { CHECKPOINT_DISABLE=1 env -C "$2" "$1" version >/dev/null 2>&1 </dev/null; }

# csis_ensure_providers VARIABLE: exports their directory, unless the user has named a mirror.
csis_ensure_providers() {
    local name
    name=providers-$(csis_hash <<<"${CSIS_PROVIDERS[*]}")
    [ -z "${CSIS_PROVIDER_MIRROR:-}" ] || return 0
    if ! csis_install_once "$name" "AWS provider $CSIS_AWS_PROVIDER_VERSION" csis_fetch_providers; then
        csis_say "cannot install the pinned providers; OpenTofu will download them unless you set CSIS_PROVIDER_MIRROR"
        return 0
    fi
    export "$1=$CSIS_CACHE/$name/plugins"
}

# csis_fetch_providers FOLDER: FOLDER/plugins becomes a filesystem mirror for both OpenTofu and Terraform.
csis_fetch_providers() {
    local plugins=$1/plugins file provider
    if csis_has_micromamba; then
        csis_conda_create "$1" "${CSIS_PROVIDERS[@]/#/terraform-provider-}" || return
        # Every tofu command hashes the provider, and debug symbols are a quarter of it.
        for file in "$plugins"/*/hashicorp/aws/*/*/terraform-provider-*; do
            if strip -o "$1/stripped" "$file"; then mv -f -- "$1/stripped" "$file"; fi
        done
        cp -al -- "$plugins/registry.terraform.io" "$plugins/registry.opentofu.org"
    else
        mkdir -p -- "$1" || return
        {
            printf 'terraform {\nrequired_providers {\n'
            for provider in "${CSIS_PROVIDERS[@]}"; do printf '%s = { version = "%s" }\n' "${provider%=*}" "${provider#*=}"; done
            printf '}\n}\n'
        } >"$1/main.tf"
        env -u TF_DATA_DIR -u TF_WORKSPACE tofu -chdir="$1" init -input=false -no-color || return
        cp -rL -- "$1/.terraform/providers" "$plugins" && rm -rf -- "$1/.terraform" &&
            cp -al -- "$plugins/registry.opentofu.org" "$plugins/registry.terraform.io"
    fi
}

# csis_use_provider_launchers: replaces the pinned mirror by one whose packages are scripts that start the same providers.
# OpenTofu hashes a package before each use, and for the AWS provider that is a quarter of the tests' CPU time.
csis_use_provider_launchers() {
    local name
    [[ ${CSIS_PROVIDER_MIRROR:-} == "$CSIS_CACHE"/providers-*/plugins ]] || return 0
    name=launchers-$(csis_hash <<<"$CSIS_PROVIDER_MIRROR $(declare -f csis_write_provider_launchers)")
    csis_install_once "$name" "launchers for the providers" csis_write_provider_launchers "$CSIS_PROVIDER_MIRROR" || return 0
    export CSIS_PROVIDER_MIRROR=$CSIS_CACHE/$name
}

# csis_write_provider_launchers FOLDER MIRROR: a test that has CSIS_PROVIDER_POOL gets its AWS provider from that program.
csis_write_provider_launchers() {
    local provider pool
    for provider in "$2"/*/*/*/*/*/terraform-provider-*; do
        pool=''
        # shellcheck disable=SC2016 # expanded by the launcher
        [[ $provider != */hashicorp/aws/* ]] || pool='${CSIS_PROVIDER_POOL:+"$CSIS_PROVIDER_POOL"} '
        printf '#!/bin/sh\nexec %s "$@"\n' "$pool${provider@Q}" | install -D -m 755 /dev/stdin "$1/${provider#"$2"/}" || return
    done
}

csis_ensure_test_tools() {
    local name
    if ! csis_has_micromamba; then
        csis_say "micromamba is not installed, so the tests that need Terraform, Vault, Node.js or a current AWS CLI will be skipped"
        return 0
    fi
    name=tools-$(csis_hash <<<"${CSIS_CURRENT_TOOLS[*]}")
    if csis_install_once "$name" "${CSIS_CURRENT_TOOLS[*]}" csis_conda_create "${CSIS_CURRENT_TOOLS[@]}"; then
        export CSIS_TERRAFORM_CURRENT=$CSIS_CACHE/$name/bin/terraform CSIS_VAULT=${CSIS_VAULT:-$CSIS_CACHE/$name/bin/vault}
    else
        csis_say "cannot install ${CSIS_CURRENT_TOOLS[*]}; their tests will be skipped"
    fi
    name=tools-$(csis_hash <<<"${CSIS_OLDEST_TOOLS[*]}")
    if csis_install_once "$name" "${CSIS_OLDEST_TOOLS[*]}" csis_conda_create "${CSIS_OLDEST_TOOLS[@]}"; then
        export CSIS_TERRAFORM_OLDEST=$CSIS_CACHE/$name/bin/terraform CSIS_PROVIDER_MIRROR_OLDEST=$CSIS_CACHE/$name/plugins
    else
        csis_say "cannot install ${CSIS_OLDEST_TOOLS[*]}; their tests will be skipped"
    fi
    name=tools-$(csis_hash <<<"$CSIS_AWS_CLI_PACKAGE")
    if csis_install_once "$name" "$CSIS_AWS_CLI_PACKAGE" csis_fetch_aws_cli; then
        export CSIS_AWS_CLI=$CSIS_CACHE/$name/aws
    else
        csis_say "cannot install $CSIS_AWS_CLI_PACKAGE; its tests will be skipped"
    fi
    name=node-$({ echo "$CSIS_NODE"; cat "$CSIS_TOP/packaging/test-tools/package-lock.json"; } | csis_hash)
    if csis_install_once "$name" "$CSIS_NODE and the packages of packaging/test-tools" csis_fetch_node_tools; then
        export CSIS_NODE_TOOLS=$CSIS_CACHE/$name
    else
        csis_say "cannot install $CSIS_NODE and its packages; their tests will be skipped"
    fi
}

# csis_fetch_aws_cli FOLDER: Debian's version has no `aws login`. FOLDER/aws still works after FOLDER is renamed.
csis_fetch_aws_cli() {
    csis_conda_create "$1" "$CSIS_AWS_CLI_PACKAGE" || return
    # shellcheck disable=SC2016 # expanded by the script
    install -m 755 /dev/stdin "$1/aws" <<<'#!/bin/sh
exec "${0%/*}/bin/python" -I "${0%/*}/bin/aws" "$@"'
}

# csis_fetch_node_tools FOLDER: Node.js in FOLDER/bin, and the locked packages in FOLDER/node_modules.
csis_fetch_node_tools() {
    csis_conda_create "$1" "$CSIS_NODE" && cp -- "$CSIS_TOP"/packaging/test-tools/package{,-lock}.json "$1" &&
        PATH=$1/bin:$PATH env -C "$1" npm ci --ignore-scripts --omit=optional --no-audit --no-fund --no-update-notifier
}

# Packer 1.9.5 is the last release that has the amazon and ansible plugins built in.
csis_ensure_packer() {
    local name tools=(packer=1.9.5 ansible-core)
    [ -z "${CSIS_PACKER_TOOLS:-}" ] || return 0
    name=tools-$(csis_hash <<<"${tools[*]}")
    if csis_has_micromamba && csis_install_once "$name" "${tools[*]}" csis_conda_create "${tools[@]}"; then
        export CSIS_PACKER_TOOLS=$CSIS_CACHE/$name/bin
    else
        csis_say "cannot install ${tools[*]} with micromamba; their tests will be skipped"
    fi
}

# Installs what the tests labelled heavy need. Call it after csis_setup --with heavy.
csis_ensure_heavy_tools() {
    local name
    csis_ensure_packer
    csis_ensure_kubernetes
    name=guest-$(csis_hash <"$CSIS_TOP/tests/boot/make-guest.sh")
    [ -z "${CSIS_QEMU_GUEST:-}" ] || return 0
    [ -d "$CSIS_CACHE/$name" ] || csis_is_root ||
        csis_die "building the guest needs root. Run 'sudo tests/boot/make-guest.sh DIR' and set CSIS_QEMU_GUEST=DIR."
    csis_install_once "$name" "a Debian guest for QEMU" csis_make_guest || csis_die "cannot build the guest; see above"
    export CSIS_QEMU_GUEST=$CSIS_CACHE/$name
}

# The tests of the reconciler need root for loop devices, and are skipped otherwise.
csis_ensure_guest_root() {
    local name
    csis_is_root || return 0
    name=guest-root-$({ echo "$CSIS_GUEST_PYTHON"; cat "$CSIS_TOP/tests/boot/make-root.sh"; } | csis_hash)
    csis_install_once "$name" "a small Debian for launch scripts" csis_make_guest_root || csis_die "cannot build it; see above"
    export CSIS_GUEST_ROOT=$CSIS_CACHE/$name/root
}

csis_make_guest_root() {
    csis_in "$CSIS_TOP/tests/boot/make-root.sh" "$1" "$(csis_debian_mirror)" || return
    csis_has_micromamba || return 0 # the reconciler then runs with Debian's Python
    csis_conda_create "$1/root/opt/python" "$CSIS_GUEST_PYTHON" && ln -sf /opt/python/bin/python3 "$1/root/usr/bin/python3"
}

csis_make_guest() { csis_in "$CSIS_TOP/tests/boot/make-guest.sh" "$1" "$(csis_debian_mirror)"; }

# csis_program_behind NAME PROJECT: prints the executable that a version manager's shim starts in PROJECT. The shim
# may not work inside the private root. Having the program name its own file works for every version manager.
csis_program_behind() {
    local empty
    empty=$(mktemp -d) || return
    CHECKPOINT_DISABLE=1 env -C "$2" timeout 120 "$1" -chdir="$empty" console 2>/dev/null \
        <<<'regex("/.*", file("/proc/self/maps"))' | sed -n 's|^"\(/.*\)"$|\1|p' || true
    rm -rf -- "$empty"
}

# csis_fetch_kubernetes FOLDER: an API server and etcd in FOLDER/bin, and the provider in the mirror FOLDER/plugins.
csis_fetch_kubernetes() {
    csis_conda_create "$1" "${CSIS_KUBERNETES[@]}" && cp -al -- "$1/plugins/registry.terraform.io" "$1/plugins/registry.opentofu.org"
}

csis_ensure_kubernetes() {
    local name
    [ -z "${CSIS_KUBERNETES_TOOLS:-}" ] || return 0
    name=kubernetes-$(csis_hash <<<"${CSIS_KUBERNETES[*]}")
    if csis_has_micromamba && csis_install_once "$name" "${CSIS_KUBERNETES[*]}" csis_fetch_kubernetes; then
        export CSIS_KUBERNETES_TOOLS=$CSIS_CACHE/$name
    else
        csis_say "cannot install ${CSIS_KUBERNETES[*]} with micromamba; their tests will be skipped"
    fi
}
