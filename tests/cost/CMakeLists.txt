# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(cost_estimate SOURCES tst_estimate.cpp USES csis_core_rules)
csis_test(cost_command SOURCES tst_costcommand.cpp ${PROJECT_SOURCE_DIR}/tests/cloud/standin.cpp ${PROJECT_SOURCE_DIR}/tests/cloud/standin.h
  ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
add_dependencies(tst_cost_command cs-image-system)
