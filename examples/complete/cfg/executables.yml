# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# External programs. `binary` is a name on PATH or an absolute path.

executables:
  - name: tofu
    type: tofu
    description: plans and applies every root
    binary: tofu
    version: ">=1.10,<2"
    # Added to every command line of this program.
    prepended_arguments: []
    appended_arguments: []

  - name: aws
    type: aws-cli
    description: empties buckets and archives disks
    binary: aws
    version: ">=2"
