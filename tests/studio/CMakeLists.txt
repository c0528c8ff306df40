# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
set(programs "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "QTEST_FUNCTION_TIMEOUT=900000"
  "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(folder_window SOURCES tst_folderwindow.cpp folderuser.h USES csis_tests_studio csis_core_stateless ENVIRONMENT ${programs})
csis_test(folder_adopt SOURCES tst_folderadopt.cpp USES csis_tests_studio LABELS e2e TIMEOUT 900 ENVIRONMENT ${programs})
csis_test(folder_cloud SOURCES tst_foldercloud.cpp USES csis_tests_studio LABELS e2e long TIMEOUT 1800 ENVIRONMENT ${programs})
csis_test(project_flows SOURCES tst_projectflows.cpp USES csis_tests_studio LABELS e2e long TIMEOUT 1800 ENVIRONMENT ${programs})
foreach(name folder_window folder_adopt folder_cloud project_flows)
  add_dependencies(tst_${name} cs-image-system)
endforeach()
