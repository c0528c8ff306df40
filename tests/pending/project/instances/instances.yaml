# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
instances:
  - {name: web, image: plain}
  - {name: db, image: named}
