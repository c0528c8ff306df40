# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
images:
  - {name: plain, source_image: base, group: team, runtimes: [{image_builder: stock}]}
  - name: named
    source_image: base
    stock_image: {distribution: amazon-linux-2023}
    group: team
    runtimes: [{image_builder: stock, stock_image: {ssm_parameter: /named}}]
