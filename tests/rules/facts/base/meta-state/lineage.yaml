# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
builds:
- {build_id: ami-1, series: webimg, run: r0}
