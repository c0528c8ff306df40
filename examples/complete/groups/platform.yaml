# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The platform team.

groups:
  - name: operators
    is_root: true
    gid: 5001
    description: looks after everything
    admins: [erin]

  - name: research
    gid: 5002
    members: [frank, dana]
    admins: [dana]
    # Admins are also members.
    in_both: true
    tags:
      Team: research

users:
  - name: dana
    first_name: Dana
    last_name: Dune
    # The value stays encrypted in generated files and meta-state.
    email: ENC[age:YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBMZzh5aWR3OFE5Qzl3eUpPejNkcVhscmhWUmltYllGYkNMWXk2ckJBMHdNCjVlY0NDVjlFTE9BWVdnejhVb0pZVDZ1d2JwT2s5b2pkSEd0SnFBeXJNdEUKLS0tIGw0cGlaSk5aMi9ydjRoVDEzbldqSEYxWjNxVE9BRmoxbnM5Y09uK2x3ZmMKWIvKSsTMo4W0soZUc9/+BOrbkIuG9u0MiKICkgFeNhrWFivWgakkxKK3/sm3VkCetXT3H64=]
    uid: 6001
    public_keys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOJEDNPbbg+ABJfW0CmjuMpqECul+dpu7ceEUPkakqtV dana@example.org

  - name: erin
    first_name: Erin
    last_name: Elm
    email: erin@example.org
    uid: 6002
    public_keys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAICrQrVOb0ZfQf2QKe+cuQ+SD9d7BeCx1iZyVNSv8x5EO erin@example.org

  - name: frank
    first_name: Frank
    last_name: Fir
    email: frank@example.org
    uid: 6003
