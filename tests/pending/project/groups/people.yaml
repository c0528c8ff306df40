# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
users:
  - {name: owner, uid: 6001, first_name: Example, last_name: Owner}
  - {name: member, uid: 6002, first_name: Example, last_name: Member}
groups:
  - {name: team, gid: 5002, members: [member]}
  - {name: admins, is_root: true, gid: 5001, admins: [owner]}
