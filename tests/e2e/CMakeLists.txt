# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Whole runs with the real tool against the sandbox.
csis_test(sandboxcycle SOURCES tst_sandboxcycle.cpp LABELS e2e TIMEOUT 1500
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(runstop SOURCES tst_runstop.cpp LABELS e2e TIMEOUT 300
  ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_TESTPROCESS=$<TARGET_FILE:testprocess>")
csis_test(completegate SOURCES tst_completegate.cpp LABELS e2e TIMEOUT 900
  ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_completegate cs-image-system)
add_dependencies(tst_sandboxcycle cs-image-system)
add_dependencies(tst_runstop cs-image-system testprocess)
# The provider alone waits most of a minute for a bucket's lifecycle: begin with this one.
set_tests_properties(sandboxcycle PROPERTIES COST 300)
csis_test(statemigration SOURCES tst_statemigration.cpp USES csis_core_meta LABELS e2e TIMEOUT 1200
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(runnerscripts SOURCES tst_runnerscripts.cpp LABELS e2e TIMEOUT 1200
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_statemigration cs-image-system)
add_dependencies(tst_runnerscripts cs-image-system)
# A place takes some minutes.
csis_test(stateplaces SOURCES tst_stateplaces.cpp ROWS theWholeWay:local theWholeWay:s3 theWholeWay:http LABELS long TIMEOUT 2700
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=3600000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_stateplaces cs-image-system)
set_tests_properties(stateplaces_local PROPERTIES LABELS soak) # most other tests use a local backend too
csis_test(machinelife SOURCES tst_machinelife.cpp ../cloud/standin.cpp ../cloud/standin.h LABELS e2e TIMEOUT 3000
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_machinelife cs-image-system)
csis_test(stateless_life SOURCES tst_stateless.cpp statelessstand.h LABELS e2e TIMEOUT 3000
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(stateless_roots SOURCES tst_statelessroots.cpp statelessstand.h LABELS long TIMEOUT 1800
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
csis_test(stateless_changes SOURCES tst_statelesschanges.cpp statelessstand.h LABELS long TIMEOUT 3000
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=900000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_stateless_changes cs-image-system)
add_dependencies(tst_stateless_life cs-image-system)
add_dependencies(tst_stateless_roots cs-image-system)
