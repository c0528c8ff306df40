# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)
foreach(name validation keys signin images launch_script first_account qemu)
  add_test(NAME boot_${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_${name}.py)
  set_tests_properties(boot_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 300 ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
endforeach()
set_tests_properties(boot_first_account PROPERTIES LABELS long TIMEOUT 1800)
set_tests_properties(boot_qemu PROPERTIES LABELS heavy TIMEOUT 1800)
