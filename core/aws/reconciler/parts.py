# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""What a program includes. The build turns some of these off, and drops the code that they guard."""

WITH_ACCOUNTS = True  # and packages
WITH_EBS = True
WITH_EFS = True
WITH_LIVE = True  # everything that needs live updates

COMPLETE_DIGEST = ""  # the build fills it in for the loader
