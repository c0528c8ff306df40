# A whole project. Everything else is implied:
# a network, and a home volume for each instance.
defaults: 2
id: lab
region: us-east-1

instances:
  - name: web
    image: ubuntu-24.04
    machine_type: t3.small
    packages: [git]
    updates: security
    storages: [shared]
  - name: analysis
    machine_type: t3.large
    updates: security
    idle_stop: 1h
    storages: [data, shared]

storages:
  - name: data
    size: 100 # GiB
    encrypted: true
    backup: true
  - name: scratch
    size: 20
  - name: shared
    type: efs

# To log in, a user needs an SSH public key.
users:
  - name: owner
    admin: true
    public_keys: []
  - name: guest
    public_keys: []
