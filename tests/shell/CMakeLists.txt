# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
add_library(csis_tests_studio STATIC studiotest.h studiotest.cpp)
target_link_libraries(csis_tests_studio PUBLIC csis_app_studio csis_test_support)
csis_test_flavor(csis_tests_studio widgets)

csis_test(shell_parts SOURCES tst_parts.cpp USES csis_widgets_shell)
csis_test(shell_template_assist SOURCES tst_templateassist.cpp ${PROJECT_SOURCE_DIR}/tests/config/trees.h ${PROJECT_SOURCE_DIR}/tests/config/trees.cpp USES csis_widgets_shell)
csis_test(shell_window SOURCES tst_window.cpp USES csis_tests_studio TIMEOUT 240)
csis_test(shell_items SOURCES tst_items.cpp sheets.h USES csis_tests_studio TIMEOUT 240)
csis_test(shell_edits SOURCES tst_edits.cpp sheets.h USES csis_tests_studio TIMEOUT 240)
csis_test(shell_work SOURCES tst_work.cpp USES csis_tests_studio TIMEOUT 240)
csis_test(shell_guided SOURCES tst_guided.cpp sheets.h USES csis_tests_studio TIMEOUT 240)
csis_test(shell_secrets SOURCES tst_secrets.cpp USES csis_tests_studio)
csis_test(shell_desk SOURCES tst_deskwork.cpp USES csis_tests_studio TIMEOUT 240)
csis_test(shell_account SOURCES tst_account.cpp ../cloud/standin.h ../cloud/standin.cpp USES csis_tests_studio)
csis_test(shell_pages SOURCES tst_pages.cpp userinput.h sheets.h USES csis_tests_studio TIMEOUT 240
  ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
add_dependencies(tst_shell_pages cs-image-system)
csis_test(shell_costs SOURCES tst_costs.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_deployed SOURCES tst_deployed.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_single_file SOURCES tst_singlefile.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_images SOURCES tst_images.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_plan_on_save SOURCES tst_planonsave.cpp userinput.h sheets.h USES csis_tests_studio)
# The README tour, with OpenTofu and the sandbox. It writes screenshots/page-*.png in the build directory.
csis_test(shell_tour SOURCES tst_tour.cpp userinput.h sheets.h USES csis_tests_studio LABELS e2e TIMEOUT 1500
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=1200000" "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>" "CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py")
add_dependencies(tst_shell_tour cs-image-system)
set_tests_properties(shell_tour PROPERTIES COST 200)
if(EXISTS ${CMAKE_SOURCE_DIR}/tests/tools/synthetic.h)
  csis_test(shell_bench SOURCES tst_bench.cpp loopwatch.h loopwatch.cpp USES csis_tests_studio csis_tests_synthetic LABELS bench TIMEOUT 300)
endif()
# Needs a display with real fonts and styles: starts an Xvfb of its own, is skipped where there is none.
csis_test(shell_screenshots SOURCES tst_screenshots.cpp USES csis_tests_studio TIMEOUT 480)
# Refreshes only the pictures that the manual already has.
file(GLOB manual_pictures CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}/docs ${CMAKE_SOURCE_DIR}/docs/screenshots/*.png)
add_test(NAME shell_screenshots_commit COMMAND ${CMAKE_COMMAND} -E copy ${manual_pictures} ${CMAKE_SOURCE_DIR}/docs/screenshots
         WORKING_DIRECTORY ${CMAKE_BINARY_DIR})
set_tests_properties(shell_screenshots_commit PROPERTIES LABELS screenshots FIXTURES_REQUIRED screenshots)
set_tests_properties(shell_tour PROPERTIES FIXTURES_SETUP screenshots)
