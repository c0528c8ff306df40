# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
set(programs "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "QTEST_FUNCTION_TIMEOUT=900000"
  "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(folder_window SOURCES tst_window.cpp folderuser.h USES csis_tests_studio ENVIRONMENT ${programs})
csis_test(folder_adopt SOURCES tst_adopt.cpp USES csis_tests_studio LABELS e2e TIMEOUT 900 ENVIRONMENT ${programs})
csis_test(folder_cloud SOURCES tst_cloud.cpp USES csis_tests_studio LABELS e2e long TIMEOUT 1800 ENVIRONMENT ${programs})
foreach(name window adopt cloud)
  add_dependencies(tst_folder_${name} cs-image-system)
endforeach()
