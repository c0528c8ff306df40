# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Example /etc/csis-state-server/config.yaml. `csis-state-server init` writes a minimal one.
# Relative paths start at this file's directory. Commented settings are optional.
# Before the first start, run `csis-state-server create-store`.

data: /var/lib/csis-state-server         # states, versions, locks and the key
passwords: passwords                     # user:hash lines from `csis-state-server password USER --save`

listen:
  - address: 127.0.0.1                   # plain HTTP is allowed only on loopback and private networks
    port: 8080
#   - address: 0.0.0.0
#     port: 8443
#     certificate: cert.pem              # the full chain; reloaded when it changes
#     key: key.pem
#     client_ca: clients.pem             # require client certificates from these authorities
#     client_spiffe_ids: ["spiffe://example.org/ci"]
#     sources: [10.0.0.0/8]              # accept connections only from these networks

# The default rules. Placeholders are <name>, <path> (one or more names), <uuid> and <person> (a-z, 0-9).
access:
  - users: [operator]
    all: [project1/example-<uuid>, project1/example-<uuid>-<name>]
    read: [project1/example-hosting-provider-addresses]
  - users: [cd, workstation-<person>]
    all: [<name>/<path>]
    never: [project1/example-<uuid>, project1/example-<uuid>-<name>]

# write_without_lock: [project1/example-hosting-provider-addresses]  # if set, all other states require locks
# key_file: /var/lib/csis-state-server/state.key
# key_credential: state.key              # read the key from this systemd credential
# own_passwords: {robot: /run/robot-password}  # plaintext passwords that another program writes
# log: /var/lib/csis-state-server/access.log   # default: standard output
# versions: 100                          # earlier versions to keep per state
# force_unlock: true
# upper_case: false                      # allow uppercase letters in state names
# id_secret: fake-secret                 # part of every state ID; it cannot change later

# store: directory                       # or postgresql; run `migrate` before you change it
# postgresql:
#   connection: postgresql://csis@db.example.org/states?sslmode=verify-full&sslrootcert=system
#   password_file: database-password
#   timeout_seconds: 20

# vault:                                 # generates and stores the password of `operator`
#   address: https://vault.example.org:8200
#   token_file: /run/vault-agent/token

# backup_recipients: [age1…]             # who can decrypt the key in a backup
# backup_bucket:
#   endpoint: https://s3.us-east-1.amazonaws.com
#   region: us-east-1
#   name: example-state-backups
#   keep: 30

# limits:
#   state_mb: 64
#   bodies_mb: 512
#   connections: 10000
#   head_seconds: 10
#   idle_seconds: 75
#   stalled_seconds: 30
#   stop_seconds: 30
