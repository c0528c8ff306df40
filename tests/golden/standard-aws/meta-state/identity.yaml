groups:
  operators:
    admins:
    - owner
    builder: people
    gid_policy: config-time
    identity_type: posix
    is_root: true
    managed: true
    members: []
note: structural facts only; gids flow by terraform remote-state reference (N7)
run: 2026_01_05t10_00_00_000009
user_builders:
  accounts: posix
users:
- owner
