# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_test(NAME docs_manual COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_manual.py)
  add_test(NAME docs_tutorial COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_tutorial.py)
  set_tests_properties(docs_manual docs_tutorial PROPERTIES
    ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>;AWS_EC2_METADATA_DISABLED=true")
  set_tests_properties(docs_tutorial PROPERTIES LABELS long SKIP_RETURN_CODE 77 TIMEOUT 1500)
endif()
