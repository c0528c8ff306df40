defaults: 1 # The rest is implied, including sudo for every user. See `cs-image-system explain`.
id: project
region: us-east-1
users:
  - name: owner
    public_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIM7R3Bi0AK6iGIXqY/i7cgJ7oNBSsdDxXoRRHrMf/OyP]
storages:
  - name: data
    size: 20
    protect: true
instances:
  - name: web
    storages: [{name: data, mount_point: /data}]
