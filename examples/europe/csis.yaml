# A lab in Europe, whose instance runs during working hours.
defaults: 2
id: europe
region: eu-central-1
tags: {CostCenter: "4711"}

instances:
  - name: analysis
    image: ubuntu-24.04
    machine_type: m7i.xlarge
    updates: security
    schedule: {start: "07:30", stop: "19:00", days: mon-fri, time_zone: Europe/Berlin}
    storages: [data, shared]

storages:
  - name: data
    size: 500GB
    backup: true
    protect: true
  - name: shared
    type: efs
    backup: true

users:
  - name: owner
    admin: true
    public_keys: []
