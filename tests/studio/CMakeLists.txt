# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(folder_window WIDGETS SOURCES tst_folderwindow.cpp folderuser.h USES csis_tests_studio csis_core_stateless
  NEEDS cs-image-system ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000 LABELS slow)
csis_test(folder_adopt WIDGETS SOURCES tst_folderadopt.cpp USES csis_tests_studio NEEDS cs-image-system LABELS e2e TIMEOUT 900
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(folder_cloud WIDGETS SOURCES tst_foldercloud.cpp USES csis_tests_studio NEEDS cs-image-system LABELS e2e long TIMEOUT 1800
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(project_flows WIDGETS SOURCES tst_projectflows.cpp USES csis_tests_studio NEEDS cs-image-system LABELS e2e long TIMEOUT 1800 COST 300
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(month_of_metrics STANDALONE WIDGETS SOURCES tst_month.cpp ../cloud/standin.cpp USES csis_tests_studio NEEDS cs-image-system LABELS e2e TIMEOUT 900
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(workbench WIDGETS SIMULATED SOURCES tst_workbench.cpp USES csis_tests_studio LABELS slow)
set_tests_properties(workbench PROPERTIES FIXTURES_SETUP screenshots)
