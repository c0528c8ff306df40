# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The launcher by itself, over plain HTTP. Needs CSIS_SANDBOX_PYTHON in the environment of ctest.

csis_test(sandbox.launcher PYTHON test_launcher.py LABELS sandbox)
# It serves the same emulator, so only the parts about its process are repeated.
csis_test(sandbox.forked_launcher PYTHON test_launcher.py survives_a_crash_and_a_changed_project ends refuses LABELS sandbox
  ENVIRONMENT CSIS_SANDBOX_LAUNCHER=${CMAKE_CURRENT_SOURCE_DIR}/forked_launcher.py)

set(driver test_terraform.py $<TARGET_FILE:cs-image-system>)
csis_test(sandbox.terraform_1_11 PYTHON ${driver} CSIS_TERRAFORM_OLDEST CSIS_PROVIDER_MIRROR_OLDEST 1.11 5 NEEDS cs-image-system
  LABELS e2e)
csis_test(sandbox.terraform_1_15 PYTHON ${driver} CSIS_TERRAFORM_CURRENT CSIS_PROVIDER_MIRROR 1.15 6 NEEDS cs-image-system LABELS e2e)
