# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
if(NOT CSIS_STUDIO)
  return()
endif()
csis_test_library(csis_tests_studio WIDGETS SOURCES studiotest.cpp USES csis_app_studio)

csis_test(shell_parts WIDGETS SOURCES tst_parts.cpp USES csis_widgets_shell)
csis_test(shell_template_assist WIDGETS SOURCES tst_templateassist.cpp ../config/trees.h ../config/trees.cpp USES csis_widgets_shell)
csis_test(shell_window WIDGETS SOURCES tst_window.cpp USES csis_tests_studio LABELS slow)
csis_test(shell_items WIDGETS SOURCES tst_items.cpp sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_edits WIDGETS SOURCES tst_edits.cpp sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_work WIDGETS SOURCES tst_work.cpp USES csis_tests_studio LABELS slow)
csis_test(shell_guided WIDGETS SOURCES tst_guided.cpp sheets.h USES csis_tests_studio)
csis_test(shell_palette WIDGETS SOURCES tst_palette.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_small_screen WIDGETS SIMULATED SOURCES tst_smallscreen.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_secrets WIDGETS SOURCES tst_secrets.cpp USES csis_tests_studio)
csis_test(shell_desk WIDGETS SOURCES tst_deskwork.cpp USES csis_tests_studio LABELS slow)
csis_test(shell_account WIDGETS SIMULATED SOURCES tst_account.cpp USES csis_tests_studio)
csis_test(shell_pages WIDGETS SOURCES tst_pages.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system LABELS slow)
csis_test(shell_audit WIDGETS SIMULATED SOURCES tst_audit.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_costs WIDGETS SIMULATED SOURCES tst_costs.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_deployed WIDGETS SOURCES tst_deployed.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_overview WIDGETS SIMULATED SOURCES tst_overview.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_single_file WIDGETS SOURCES tst_singlefile.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_add_users WIDGETS SIMULATED SOURCES tst_addusers.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_shorthands WIDGETS SOURCES tst_shorthands.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_removals WIDGETS SOURCES tst_removals.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system)
csis_test(shell_remove_users WIDGETS SIMULATED SOURCES tst_removeusers.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_people WIDGETS SIMULATED SOURCES tst_people.cpp loopwatch.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_term WIDGETS SIMULATED SOURCES tst_term.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_images WIDGETS SOURCES tst_images.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_plan_on_save WIDGETS SOURCES tst_planonsave.cpp userinput.h sheets.h USES csis_tests_studio)
csis_test(shell_everyday WIDGETS SOURCES tst_everyday.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system LABELS slow)
csis_test(shell_hcl WIDGETS SIMULATED SOURCES tst_hcl.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_edit_page WIDGETS SOURCES tst_editpage.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system LABELS slow)
csis_test(shell_screens STANDALONE WIDGETS SIMULATED SOURCES tst_screens.cpp screentext.h userinput.h sheets.h USES csis_tests_studio LABELS slow second-pass
  TIMEOUT 1500 COST 400)
csis_test(shell_typing STANDALONE WIDGETS SIMULATED SOURCES tst_typing.cpp yamltypist.h userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_dead_ends WIDGETS SIMULATED SOURCES tst_deadends.cpp yamltypist.h userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_kept_work WIDGETS SOURCES tst_keptwork.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_random_input STANDALONE WIDGETS SOURCES tst_randominput.cpp userinput.h sheets.h USES csis_tests_studio LABELS slow)
csis_test(shell_sharing WIDGETS SOURCES tst_sharing.cpp userinput.h USES csis_tests_studio)
csis_test(shell_lab WIDGETS SOURCES tst_lab.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system LABELS e2e
  TIMEOUT 1500 COST 200 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1200000)
# The Studio guide's tour, with OpenTofu and the sandbox. It writes screenshots/page-*.png in the build directory.
csis_test(shell_tour WIDGETS SOURCES tst_tour.cpp userinput.h sheets.h USES csis_tests_studio NEEDS cs-image-system LABELS e2e basic
  TIMEOUT 1500 COST 200 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1200000)
csis_test(shell_bench STANDALONE WIDGETS OPTIMIZED SIMULATED SOURCES bench_studio.cpp loopwatch.cpp
  USES csis_app_studio csis_tests_synthetic LABELS bench TIMEOUT 1800 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(shell_review_bench STANDALONE WIDGETS SIMULATED SOURCES bench_review.cpp loopwatch.cpp USES csis_tests_studio LABELS bench TIMEOUT 900)
csis_test(shell_overview_bench STANDALONE WIDGETS SIMULATED SOURCES bench_overview.cpp loopwatch.cpp USES csis_tests_studio LABELS bench TIMEOUT 900)
# Needs a display with real fonts and styles: starts an Xvfb of its own, is skipped where there is none.
csis_test(features_speed STANDALONE WIDGETS SIMULATED SOURCES bench_features.cpp loopwatch.cpp USES csis_tests_studio LABELS bench
  TIMEOUT 1800 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000)
csis_test(shell_screenshots STANDALONE WIDGETS SOURCES tst_screenshots.cpp USES csis_tests_studio LABELS slow)
# Refreshes only the pictures that the manual already has.
file(GLOB manual_pictures CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}/docs ${CMAKE_SOURCE_DIR}/docs/screenshots/*.png)
csis_test(shell_screenshots_commit COMMAND ${CMAKE_COMMAND} -E copy ${manual_pictures} ${CMAKE_SOURCE_DIR}/docs/screenshots
  LABELS screenshots)
set_tests_properties(shell_screenshots_commit PROPERTIES WORKING_DIRECTORY ${CMAKE_BINARY_DIR} FIXTURES_REQUIRED screenshots)
set_tests_properties(shell_tour shell_overview PROPERTIES FIXTURES_SETUP screenshots)
