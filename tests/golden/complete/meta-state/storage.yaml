run: 2026_01_05t10_00_00_000009
storages:
  handbook:
    allowed_groups: []
    attachment_cardinality: many
    attachments: []
    builder: buckets
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-s3
    posix: false
    public_read: true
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
    - training
    builder: shares
    current_state: null
    generation: 1
    lifecycle:
      archive_days: 90
      ia_days: 30
    plugin: tf-aws-efs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: efs
  inbox:
    allowed_groups:
    - visitors
    - research
    attachment_cardinality: many
    attachments:
    - analysis
    builder: buckets
    current_state: null
    generation: 1
    lifecycle:
      prefix: incoming/
      storage_class: STANDARD_IA
      transition_days: 30
    plugin: tf-aws-s3
    posix: false
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: s3
  old-results:
    allowed_groups:
    - research
    attachment_cardinality: single
    attachments: []
    builder: disks
    current_state: archived
    generation: 1
    lifecycle: {}
    plugin: tf-aws-ebs
    posix: true
    public_read: false
    requested_state: archived
    share_mode: '2770'
    type: ebs
  oregon-scratch:
    allowed_groups:
    - research
    attachment_cardinality: single
    attachments:
    - far
    builder: disks-oregon
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-ebs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2770'
    type: ebs
  reference:
    allowed_groups: []
    attachment_cardinality: many
    attachments:
    - analysis
    builder: shares
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-efs
    posix: true
    public_read: true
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
    current_state: null
    generation: 1
    lifecycle: {}
    plugin: tf-aws-ebs
    posix: true
    public_read: false
    requested_state: active
    share_mode: '2775'
    type: ebs
