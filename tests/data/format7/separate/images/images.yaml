# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Images. The group that owns an image owns its instances, and its members get accounts on them.

images:
  - name: workbench
    source_image: debian-13
    group: research
    runtimes:
      - image_builder: bake
