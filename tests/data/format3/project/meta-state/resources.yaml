instances:
  web:
    contents:
      accounts:
        owner:
          keys:
          - c044ca5d6cae740d
          settings: cd92c77f8a0ed494
          sudo: true
      fetches_accounts: true
      file_systems:
        data:
          size: '20'
          volume: vol-a7ba54faa5599e2fe
      instance: i-11be1ed33c543a01e
    file: csis.yaml
    id: i-11be1ed33c543a01e
    parts:
      aws_instance.this: i-11be1ed33c543a01e
      aws_ssm_parameter.accounts["0"]: /csis/csis-project-us-east-1/accounts/i-11be1ed33c543a01e/0
      aws_volume_attachment.this["data"]: /dev/xvdf:vol-a7ba54faa5599e2fe:i-11be1ed33c543a01e
    root: machines
    settings:
      machine_type: t3.micro
      root_volume_size: '8'
    tags:
      Name: web
      csis_config: project
storages:
  data:
    file: csis.yaml
    final_snapshot: true
    groups:
    - team
    id: vol-a7ba54faa5599e2fe
    parts:
      aws_ebs_volume.this: vol-a7ba54faa5599e2fe
    protect: true
    root: disks
    settings:
      size: '20'
      volume_type: gp3
    tags:
      Name: data
      csis_config: project
