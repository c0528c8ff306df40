run: 2026_01_05t10_00_00_000009
storages:
  database:
    allowed_groups:
    - engineering
    attachment_cardinality: single
    attachments:
    - db
    builder: disks
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-ebs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: ebs
  datasets:
    allowed_groups:
    - analysts
    attachment_cardinality: many
    attachments:
    - analysis
    builder: shares
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-efs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2775'
    type: efs
  exports:
    allowed_groups:
    - engineering
    - analysts
    attachment_cardinality: many
    attachments:
    - app
    builder: buckets
    current_state: null
    generation: 1
    lifecycle:
      storage_class: STANDARD_IA
      transition_days: 30
    plugin: tf-aws-s3
    posix: false
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: s3
  homes:
    allowed_groups:
    - engineering
    - analysts
    attachment_cardinality: many
    attachments:
    - app
    - db
    - analysis
    builder: shares
    current_state: null
    generation: 1
    lifecycle:
      ia_days: 30
    plugin: tf-aws-efs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: efs
