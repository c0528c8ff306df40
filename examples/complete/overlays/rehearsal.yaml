# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Resizes and removes instances for one run, without changing the project files.

config:
  team: rehearsal

instances:
  - name: analysis
    machine_type: m6i.4xlarge
  - name: training
    undeclare: true
