run: 2027_01_06t06_42_54_848911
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
  results:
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
