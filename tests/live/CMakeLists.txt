# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(live_session SOURCES tst_session.cpp sessiontree.h USES csis_workers_live)
csis_test(live_session_outside SOURCES tst_sessionoutside.cpp sessiontree.h USES csis_workers_live)
csis_test(live_runclient SOURCES tst_runclient.cpp USES csis_workers_live)
csis_test(live_killed SOURCES tst_killed.cpp typist.h typist.cpp USES csis_workers_live TIMEOUT 300)
target_link_libraries(tst_live_killed PRIVATE ${CMAKE_DL_LIBS})
# The typist's own calls of the C library take the place of the real ones in Qt's libraries too.
set_target_properties(tst_live_killed PROPERTIES ENABLE_EXPORTS ON)
add_test(NAME live_killed_often COMMAND tst_live_killed atAnyMoment)
set_tests_properties(live_killed_often PROPERTIES TIMEOUT 3000 LABELS soak
  ENVIRONMENT "QT_QPA_PLATFORM=offscreen;CSIS_SOURCE_DIR=${CMAKE_SOURCE_DIR};CSIS_BUILD_DIR=${CMAKE_BINARY_DIR};CSIS_KILLS=500;QTEST_FUNCTION_TIMEOUT=2900000")
