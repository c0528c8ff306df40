run: 2027_01_06t06_42_28_322409
storages:
  data:
    allowed_groups:
    - team
    attachment_cardinality: single
    attachments:
    - room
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
  files:
    allowed_groups:
    - team
    attachment_cardinality: many
    attachments:
    - room
    builder: s3
    current_state: active
    generation: 1
    lifecycle: {}
    plugin: tf-aws-s3
    posix: false
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: s3
  room-home:
    allowed_groups:
    - team
    attachment_cardinality: single
    attachments:
    - room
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
  shared:
    allowed_groups:
    - team
    attachment_cardinality: many
    attachments:
    - room
    builder: efs
    current_state: active
    generation: 1
    lifecycle: {}
    plugin: tf-aws-efs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: efs
