# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Groups and users. Their IDs are the same on every instance and storage.

groups:
  # The root group: its admins are admins of every group.
  - name: operators
    is_root: true
    gid: 5001
    admins: [alice]

  - name: research
    gid: 5002
    members: [bob, carol]
    admins: [carol]

users:
  - name: alice
    first_name: Alice
    last_name: Ash
    email: alice@example.org
    uid: 6001
    public_keys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAICrQrVOb0ZfQf2QKe+cuQ+SD9d7BeCx1iZyVNSv8x5EO alice@example.org

  - name: bob
    first_name: Bob
    last_name: Birch
    email: bob@example.org
    uid: 6002
    public_keys: [] # has an account, but cannot log in

  - name: carol
    first_name: Carol
    last_name: Cedar
    email: carol@example.org
    uid: 6003
    public_keys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOJEDNPbbg+ABJfW0CmjuMpqECul+dpu7ceEUPkakqtV carol@example.org
