# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(stateless_markers SOURCES tst_markers.cpp USES csis_core_stateless)
csis_test(stateless_identity SOURCES tst_identity.cpp USES csis_core_stateless)
csis_test(stateless_source SOURCES tst_source.cpp USES csis_core_stateless)
csis_test(stateless_convergence SOURCES tst_convergence.cpp USES csis_core_stateless)
csis_test(stateless_mirror SOURCES tst_mirror.cpp USES csis_workers_stateless)
csis_test(stateless_discovery SOURCES tst_discovery.cpp USES csis_workers_stateless)

find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
function(stateless_script name label script)
  add_test(NAME stateless_${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  set_tests_properties(stateless_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 2400 LABELS "${label}"
    ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
endfunction()
stateless_script(check "" test_check.py)
stateless_script(sample e2e test_estates.py Sample SandboxRecords)
stateless_script(upgrade long test_estates.py Upgrade)
stateless_script(types long test_estates.py Types)
stateless_script(providers long test_estates.py Providers)
stateless_script(team long test_estates.py Team)
stateless_script(public_modules long test_estates.py PublicModules)
