# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
storages:
  - {name: data, groups: [team], backup: true}
  - {name: shared, type: shares, groups: [team]}
  - {name: files, type: buckets, groups: [team]}
