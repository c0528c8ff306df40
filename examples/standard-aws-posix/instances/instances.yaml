# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# EC2 instances. A name becomes part of the host name, so use letters, digits and hyphens.

instances:
  - name: app
    image: server
    machine_type: t3.micro
    updates: security
    storages:
      - name: homes
        mount_point: /mnt/homes
      - name: exports
    tags:
      Role: app

  - name: db
    image: server
    # More than the runtime's default.
    machine_type: t3.small
    updates: security
    storages:
      - name: database
        mount_point: /var/lib/database
      - name: homes
        mount_point: /mnt/homes
    tags:
      Role: database

  - name: analysis
    image: desk
    machine_type: t3.small
    updates: security
    storages:
      - name: homes
        mount_point: /mnt/homes
      - name: datasets
        mount_point: /mnt/datasets
    # Runs at the end of the first boot.
    userdata: |
      echo "welcome to $(hostname)" > /etc/motd
    tags:
      Role: analysis
