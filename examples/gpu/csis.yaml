# A GPU instance with 200 GB for the home directories. It stops when nobody uses it.
defaults: 2
id: gpu
region: us-east-1

instances:
  - name: trainer
    image: gpu
    machine_type: g5.xlarge
    updates: security
    idle_stop: 1h

storages:
  - name: trainer-home # this name makes it the home volume of trainer
    size: 200GB

users:
  - name: owner
    admin: true
    public_keys: []
