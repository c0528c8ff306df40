# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Images. The group that owns an image owns its instances, and its members get accounts on them.

images:
  - name: server
    source_image: amazon-linux
    group: engineering
    runtimes:
      - image_builder: bake

  - name: desk
    source_image: amazon-linux
    group: analysts
    runtimes:
      - image_builder: bake
