run: 2026_12_26t03_56_09_995574
storages:
  ledger:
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
