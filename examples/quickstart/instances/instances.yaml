# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# EC2 instances. A name becomes part of the host name, so use letters, digits and hyphens.

instances:
  - name: analysis
    image: workbench
    # More than the runtime's default.
    machine_type: t3.large
    updates: security
    storages:
      - name: results
        mount_point: /mnt/results
      - name: homes
        mount_point: /mnt/homes
    tags:
      Role: analysis

  - name: notebook
    image: workbench
    machine_type: t3.medium
    updates: security
    storages:
      - name: homes
        mount_point: /mnt/homes
    # Runs at the end of the first boot.
    userdata: |
      echo "welcome to $(hostname)" > /etc/motd
