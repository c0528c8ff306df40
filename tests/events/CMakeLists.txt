# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(events SOURCES tst_events.cpp USES csis_workers_desk csis_core_stateless)

find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
foreach(class Bootstrap Stateless Terminal)
  string(TOLOWER ${class} name)
  add_test(NAME pipeline_${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_pipeline.py ${class})
  set_tests_properties(pipeline_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS e2e
    ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
endforeach()
