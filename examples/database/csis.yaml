# An application that reaches PostgreSQL on a second instance.
defaults: 2
id: database
region: us-east-1
internal_ports: [5432] # between the two instances, and to nothing else

users:
  - name: owner
    admin: true
    public_keys: []

storages:
  - name: tables
    size: 50GB
    backup: true

instances:
  - name: app
    image: debian-13
    packages: [postgresql-client]
    updates: security
  - name: db
    image: debian-13
    machine_type: t3.small
    packages: [postgresql]
    updates: security
    storages: [tables]
    # It keeps the data on the volume, so that it survives a replacement.
    userdata: |
      umask 022
      systemctl stop postgresql@17-main
      test -d /mnt/tables/main || cp -aT /var/lib/postgresql/17/main /mnt/tables/main
      chown -R postgres: /mnt/tables/main
      pg_conftool set data_directory /mnt/tables/main
      pg_conftool set listen_addresses '*'
      echo 'host all all samenet scram-sha-256' >>/etc/postgresql/17/main/pg_hba.conf
      mkdir -p /etc/systemd/system/postgresql@.service.d
      printf '[Unit]\nRequiresMountsFor=/mnt/tables\n' >/etc/systemd/system/postgresql@.service.d/tables.conf
      systemctl daemon-reload
      systemctl start postgresql@17-main
