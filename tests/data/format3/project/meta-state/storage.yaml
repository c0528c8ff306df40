run: 2026_12_29t00_56_03_854225
storages:
  data:
    allowed_groups:
    - team
    attachment_cardinality: single
    attachments:
    - web
    builder: disks
    current_state: active
    generation: 1
    lifecycle: {}
    plugin: tf-aws-ebs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: ebs
