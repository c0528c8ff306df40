# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_test(NAME house_floors COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_floors.py ${CMAKE_SOURCE_DIR})
  add_test(NAME house_floors_can_fail COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_floors.py
           --self-test ${CMAKE_SOURCE_DIR})
  add_test(NAME house_lupdate COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/test_lupdate.py)
  add_test(NAME house_rules COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_rules.py ${CMAKE_SOURCE_DIR})
  add_test(NAME house_rules_can_fail COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_rules.py --self-test ${CMAKE_SOURCE_DIR})
  add_test(NAME house_translations COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/check_translations.py ${CMAKE_SOURCE_DIR})
endif()
