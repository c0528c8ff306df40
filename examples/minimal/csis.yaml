defaults: 2 # The rest is implied: internet access, a home volume with backups, and more. See `cs-image-system explain`.
id: minimal
region: us-east-1
users:
  - name: owner
    admin: true
    public_keys: []
storages:
  - name: data
    size: 20
instances:
  - name: web
    storages: [{name: data, mount_point: /data}]
