# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Instance builders: one root module each.

instance_builders:
  - name: machines
    type: tofu
    is_default: true
    executable: tofu
    runtime: aws-ohio
    required_plugins:
      - name: aws
        source: hashicorp/aws
        version: ">= 5.0, < 7.0"

  - name: machines-oregon
    type: tofu
    executable: tofu
    runtime: aws-oregon
