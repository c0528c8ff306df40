# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The commands and their parts, tested with stand-ins for what takes minutes.
foreach(part shellcheck packages platform root enter sandbox host treecopy mainjob commands)
  add_test(NAME packaging-${part} COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_${part}.sh)
  set_tests_properties(packaging-${part} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 120
    ENVIRONMENT "CSIS_SOURCE_DIR=${CMAKE_SOURCE_DIR}")
endforeach()
add_test(NAME packaging-headers COMMAND python3 ${CMAKE_CURRENT_SOURCE_DIR}/tst_headers.py ${CMAKE_SOURCE_DIR})
set_tests_properties(packaging-headers PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 60)
add_test(NAME packaging-opentofu COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_opentofu.py)
set_tests_properties(packaging-opentofu PROPERTIES TIMEOUT 120)
add_test(NAME packaging-skips COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_skips.py)
add_test(NAME packaging-assemble COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_assemble.sh ${CMAKE_BINARY_DIR})
set_tests_properties(packaging-assemble PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600)
