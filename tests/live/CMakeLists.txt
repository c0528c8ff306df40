# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(live_session STANDALONE SOURCES tst_session.cpp sessiontree.h USES csis_workers_live)
csis_test(live_session_outside SOURCES tst_sessionoutside.cpp sessiontree.h USES csis_workers_live)
csis_test(live_runclient SOURCES tst_runclient.cpp USES csis_workers_live)
csis_test(live_killed STANDALONE SOURCES tst_killed.cpp typist.h typist.cpp USES csis_workers_live COST 90
  BENCH atAnyMoment atNamedPoints LABELS slow)
target_link_libraries(test_live_killed PRIVATE ${CMAKE_DL_LIBS})
# The typist's own calls of the C library take the place of the real ones in Qt's libraries too.
set_target_properties(test_live_killed PROPERTIES ENABLE_EXPORTS ON)
csis_test(live_killed_often COMMAND test_live_killed atAnyMoment LABELS soak TIMEOUT 3000
  ENVIRONMENT CSIS_KILLS=500 QTEST_FUNCTION_TIMEOUT=2900000)
