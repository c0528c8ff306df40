# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Groups and users. Files are owned by ID, so do not change a gid or uid that is in use.

groups:
  # Exactly one group is the root group. Its admins are admins of every group.
  - name: operators
    is_root: true
    gid: 5001
    admins: [owner]

users:
  - name: owner
    first_name: Project
    last_name: Owner
    email: owner@example.org
    uid: 6001
    public_keys: []
