defaults: 1 # The rest is implied, including sudo for every user. See `cs-image-system explain`.
id: minimal
region: us-east-1
config: {explicit_removal: true, final_snapshots: true} # Delete only on request, and keep a snapshot.
users:
  - name: owner
    public_keys: []
storages:
  - name: data
    size: 20
instances:
  - name: web
    storages: [{name: data, mount_point: /data}]
