# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The commands and their parts, tested with stand-ins for what takes minutes.
foreach(part shellcheck packages platform root enter sandbox host treecopy mainjob commands buildtools)
  csis_test(packaging-${part} COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_${part}.sh)
endforeach()
set_tests_properties(packaging-commands packaging-shellcheck PROPERTIES LABELS slow)
csis_test(packaging-headers PYTHON tst_headers.py ${CMAKE_SOURCE_DIR})
csis_test(packaging-opentofu PYTHON test_opentofu.py)
csis_test(packaging-lint PYTHON test_lint.py LABELS slow)
csis_test(packaging-scenario PYTHON test_scenario.py)
csis_test(packaging-skips PYTHON test_skips.py)
csis_test(packaging-assemble COMMAND bash ${CMAKE_CURRENT_SOURCE_DIR}/tst_assemble.sh ${CMAKE_BINARY_DIR}
  NEEDS cs-image-system cs-image-studio csis-state-server csis-launcher LABELS slow)
