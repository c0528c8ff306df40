# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
images:
  - name: workbench
    source_image: debian-13
    group: research
    architecture: x86_64
    parent_policy: pinned
    retention:
      keep: 2
    release:
      model: default
    runtimes:
      - image_builder: bake-ohio
      - image_builder: bake-oregon
    tests:
      packages: [python3]

  # Derived from another image.
  - name: workbench-gpu
    source_image: workbench
    group: research
    parent_policy: follow
    runtimes:
      - image_builder: bake-ohio
