# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Users. A user needs an entry under public_keys to log in.
# To encrypt a value: cs-image-system encrypt --file groups/users.yaml --field email

users:
  - name: owner
    first_name: Project
    last_name: Owner
    email: owner@example.org
    uid: 6001
    public_keys: []

  - name: blake
    first_name: Blake
    last_name: Birch
    email: blake@example.org
    uid: 6002
    public_keys: []

  - name: casey
    first_name: Casey
    last_name: Cedar
    email: casey@example.org
    uid: 6003

  - name: drew
    first_name: Drew
    last_name: Dogwood
    email: drew@example.org
    uid: 6004

  - name: emery
    first_name: Emery
    last_name: Elm
    email: emery@example.org
    uid: 6005

  # An account for automation.
  - name: probe
    first_name: Login
    last_name: Probe
    email: probe@example.org
    uid: 6090
    is_service_account: true
    public_keys: []
