# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_test(NAME docs_manual COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_manual.py)
  add_test(NAME docs_tutorial COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_tutorial.py)
  set_tests_properties(docs_manual docs_tutorial PROPERTIES
    ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>;AWS_EC2_METADATA_DISABLED=true")
  set_tests_properties(docs_tutorial PROPERTIES LABELS long SKIP_RETURN_CODE 77 TIMEOUT 1500)
  add_test(NAME docs_release COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_release.py)
  set_property(TEST docs_release PROPERTY ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>"
    "CSIS_VERSION=${PROJECT_VERSION}" "CSIS_MAN_PAGES=${CMAKE_BINARY_DIR}/man" QT_QPA_PLATFORM=offscreen
    AWS_EC2_METADATA_DISABLED=true)
endif()
