# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The machines. Names become host names: letters, digits and hyphens.

instances:
  - name: analysis
    image: workbench
    # More than the runtime's default.
    machine_type: t3.large
    storages:
      - name: results
        mount_point: /mnt/results
      - name: homes
        mount_point: /mnt/homes
    tags:
      Role: analysis
