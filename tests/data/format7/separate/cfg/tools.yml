# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# External programs. `binary` is a name on PATH or an absolute path.

executables:
  - name: tofu
    type: tofu
    binary: tofu
    version: ">=1.6,<2"
