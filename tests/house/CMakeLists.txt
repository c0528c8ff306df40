# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(house_floors PYTHON check_floors.py ${CMAKE_SOURCE_DIR})
csis_test(house_floors_can_fail PYTHON check_floors.py --self-test ${CMAKE_SOURCE_DIR})
csis_test_library(csis_test_impure SOURCES impure.cpp)
get_property(libraries DIRECTORY ${CMAKE_SOURCE_DIR}/core PROPERTY BUILDSYSTEM_TARGETS)
list(PREPEND libraries csis_test_impure)
list(TRANSFORM libraries REPLACE ".+" "$<TARGET_FILE:\\0>" OUTPUT_VARIABLE archives)
csis_test(house_core_symbols PYTHON check_symbols.py ${archives} NEEDS ${libraries})
csis_test(house_lupdate PYTHON test_lupdate.py)
csis_test(house_rules PYTHON check_rules.py ${CMAKE_SOURCE_DIR})
csis_test(house_rules_can_fail PYTHON check_rules.py --self-test ${CMAKE_SOURCE_DIR})
csis_test(house_translations PYTHON check_translations.py ${CMAKE_SOURCE_DIR} LABELS slow)
