#!/usr/bin/env bash
# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
#
# Runs a test class with the emulator's Python, which has boto3.
if [ -z "${CSIS_SANDBOX_PYTHON:-}" ] || [ -z "${CSIS_PROVIDER_MIRROR:-}" ] || ! command -v tofu >/dev/null; then
    echo 'skipped: needs tofu, CSIS_PROVIDER_MIRROR and CSIS_SANDBOX_PYTHON'
    exit 77
fi
export AWS_EC2_METADATA_DISABLED=true
cd -- "$(dirname -- "$0")" && exec "$CSIS_SANDBOX_PYTHON" -B -m unittest --failfast --verbose "$@"
