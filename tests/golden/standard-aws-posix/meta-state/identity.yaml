groups:
  analysts:
    admins:
    - casey
    builder: people
    gid_policy: config-time
    identity_type: posix
    is_root: false
    managed: true
    members:
    - casey
    - drew
  engineering:
    admins:
    - blake
    builder: people
    gid_policy: config-time
    identity_type: posix
    is_root: false
    managed: true
    members:
    - blake
    - casey
  operators:
    admins:
    - owner
    builder: people
    gid_policy: config-time
    identity_type: posix
    is_root: true
    managed: true
    members: []
  partners:
    admins: []
    builder: guests
    gid_policy: config-time
    identity_type: posix
    is_root: false
    managed: true
    members:
    - emery
note: structural facts only; gids flow by terraform remote-state reference (N7)
run: 2026_01_05t10_00_00_000009
user_builders:
  accounts: posix
users:
- blake
- casey
- drew
- emery
- owner
- probe
