# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The launcher by itself, over plain HTTP. Needs CSIS_SANDBOX_PYTHON in the environment of ctest.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

add_test(NAME sandbox.launcher COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_launcher.py)
set_tests_properties(sandbox.launcher PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS sandbox)

set(driver ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/test_terraform.py $<TARGET_FILE:cs-image-system>)
add_test(NAME sandbox.terraform_1_11 COMMAND ${driver} CSIS_TERRAFORM_OLDEST CSIS_PROVIDER_MIRROR_OLDEST 1.11 5)
add_test(NAME sandbox.terraform_1_15 COMMAND ${driver} CSIS_TERRAFORM_CURRENT CSIS_PROVIDER_MIRROR 1.15 6)
set_tests_properties(sandbox.terraform_1_11 sandbox.terraform_1_15 PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 600 LABELS e2e)
