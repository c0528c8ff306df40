# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(operations SOURCES tst_operations.cpp USES csis_core_operations csis_test_trees)
csis_test(plan_checks SOURCES tst_planchecks.cpp USES csis_core_operations csis_test_trees)
