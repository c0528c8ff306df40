# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The life of each module with the real tool against the sandbox. Needs CSIS_PROVIDER_MIRROR and CSIS_SANDBOX_PYTHON
# in the environment of ctest; without them a test says which is absent and is skipped.

foreach(case style aws_instance aws_storage_ebs aws_storage_efs aws_storage_s3)
  csis_test(modules.${case} PYTHON test_${case}.py LABELS modules TIMEOUT 900)
endforeach()
# The provider alone waits minutes in these: begin with them.
set_tests_properties(modules.aws_storage_s3 PROPERTIES COST 200)
set_tests_properties(modules.aws_instance PROPERTIES COST 180)
