# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# People from outside.

groups:
  - name: visitors
    type: guests
    gid: 5003
    members: [grace]
    # The root group's admins are not admins of this group.
    include_root_group_in_admins: false

users:
  - name: grace
    first_name: Grace
    last_name: Gorse
    email: grace@example.org
    uid: 6004

  # An account for automation.
  - name: probe
    first_name: Login
    last_name: Probe
    email: probe@example.org
    uid: 6005
    is_service_account: true
    public_keys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEz5j7pF8Dx5H3Y0ILQGtxDJHRPDui7bWMs6y1zeIJpG probe@example.org
