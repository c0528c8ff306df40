# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Whole runs with the real tool against the sandbox.
csis_test(runstop SOURCES tst_runstop.cpp NEEDS cs-image-system testprocess LABELS e2e)
csis_test(completegate SOURCES tst_completegate.cpp NEEDS cs-image-system LABELS e2e TIMEOUT 900)
csis_test(statemigration SOURCES tst_statemigration.cpp USES csis_core_meta NEEDS cs-image-system LABELS e2e TIMEOUT 1200
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(runnerscripts SOURCES tst_runnerscripts.cpp NEEDS cs-image-system LABELS e2e TIMEOUT 1200
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
# A place takes some minutes.
csis_test(stateplaces SOURCES tst_stateplaces.cpp ROWS theWholeWay:local theWholeWay:s3 theWholeWay:http NEEDS cs-image-system
  LABELS long TIMEOUT 2700 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=3600000)
set_tests_properties(stateplaces_local stateplaces_http PROPERTIES LABELS soak) # team_instances and most other tests use these backends too
csis_test(machinelife SOURCES tst_machinelife.cpp ../cloud/standin.cpp ../cloud/standin.h NEEDS cs-image-system LABELS e2e TIMEOUT 3000
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(stateless_life SOURCES tst_stateless.cpp statelessstand.h NEEDS cs-image-system LABELS e2e TIMEOUT 3000
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(stateless_roots SOURCES tst_statelessroots.cpp statelessstand.h NEEDS cs-image-system LABELS long TIMEOUT 1800
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(stateless_changes SOURCES tst_statelesschanges.cpp statelessstand.h NEEDS cs-image-system LABELS long TIMEOUT 3000
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
set_tests_properties(stateplaces_s3 stateplaces_http machinelife stateless_changes stateless_roots PROPERTIES COST 300)
