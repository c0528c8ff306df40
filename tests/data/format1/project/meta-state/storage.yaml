run: 2026_12_25t04_54_06_146406
storages:
  archive:
    allowed_groups:
    - research
    attachment_cardinality: many
    attachments: []
    builder: buckets
    current_state: active
    generation: 1
    lifecycle: {}
    plugin: tf-aws-s3
    posix: false
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: s3
  homes:
    allowed_groups:
    - research
    - operators
    attachment_cardinality: many
    attachments:
    - analysis
    builder: shares
    current_state: active
    generation: 1
    lifecycle:
      ia_days: 30
    plugin: tf-aws-efs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: efs
  results:
    allowed_groups:
    - research
    attachment_cardinality: single
    attachments:
    - analysis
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
  scratch:
    allowed_groups:
    - research
    attachment_cardinality: single
    attachments: []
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
