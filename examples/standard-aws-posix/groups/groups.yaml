# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Groups. Members and admins are declared in users.yaml. Files are owned by ID, so never change or reuse a gid.

groups:
  # Exactly one group is the root group. Its admins are admins of every group.
  - name: operators
    is_root: true
    gid: 5001
    admins: [owner]

  - name: engineering
    gid: 5002
    members: [blake, casey]
    admins: [blake]
    # Admins are also members.
    in_both: true

  - name: analysts
    gid: 5003
    members: [casey, drew]
    admins: [casey]

  # External users: no sudo, and the root group's admins get no accounts on their instances.
  - name: partners
    type: guests
    gid: 5004
    members: [emery]
    include_root_group_in_admins: false
