# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# What the machines boot. The group that owns an image owns every machine made from it.

images:
  - name: workbench
    source_image: debian-13
    group: research
    runtimes:
      - image_builder: bake
