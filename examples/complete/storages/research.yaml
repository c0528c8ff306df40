# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Volumes and file systems of the research group.

storages:
  - name: results
    groups: [research]
    # The group can write and others can read.
    share_mode: "2775"
    availability_zone: us-east-2a
    tags:
      Tier: fast
      # Any value can be encrypted.
      CostCenter: ENC[age:YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSAvb0pnRmZ3MXZUNlNWcmgvbTNoM2Q2bGl3OXNjL0I2S2pHOHFpMEZNa21NCjVLa1FsNk1kVXpmY1pjNXBFNXI4SDM3V1c4UEVJZlc5M2hmTWlmSDJ5bXMKLS0tIFhHNjdia2IzUjVPSUM4S1QwVGk0V29KNTc3UVRDejQ5bWRzd3ZiakxrYVkK72qZOoGpFL14/gkxRuE0OuuNw4NqaL6XUZ+mRCXHBIM446NhwpyW4YSM1tovPXfn]

  # Only a snapshot is kept, and no instance can mount it.
  - name: old-results
    groups: [research]
    state: archived

  - name: homes
    type: shares
    groups: [research, operators]
    lifecycle:
      ia_days: 30
      archive_days: 90

  # Adopts an existing file system, which the project never deletes.
  - name: reference
    type: shares
    public_read: true
    config:
      file_system_id: fs-0c0c0c0c0c0c00041

  - name: oregon-scratch
    type: disks-oregon
    groups: [research]
