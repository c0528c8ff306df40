# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
include(CsisTestPrograms)

# The default build includes what the tests of CI need. Everything else is built on request.
add_custom_target(csis_tests ALL)

# csis_test(<name> <kind> [NEEDS <target>...] [LABELS <label>...] [TIMEOUT <seconds>] [COST <number>]
#           [ENVIRONMENT <name=value>...] [ROWS <function:row>...] [BENCH <function>...])
# Registers a test, and a target tst_<name> that builds all that it needs. Exit code 77 means skipped. <kind> is one of:
#   SOURCES <test> <helper>... [USES <library>...] [STANDALONE] [WIDGETS] [OPTIMIZED] [SIMULATED]
#   PYTHON <script> <argument>...
#   COMMAND <program or target> <argument>...
# NEEDS       The programs that the test starts. It gets the path of no other, so it cannot run a stale one.
# TIMEOUT     Ends a test that hangs, by default after 600 s. Allow three times its duration on a busy computer.
# ROWS        Makes each row a test named <name>_<row>, so that the rows run in parallel.
# BENCH       Also runs these functions as the benchmark <name>_bench, with CSIS_BENCH set.
# STANDALONE  Builds a program of its own, test_<name>: for a main(), macros, or declarations in the global namespace.
# WIDGETS     Links and precompiles Qt Widgets.
# OPTIMIZED   Compiles the test at the preset's level instead of -O0.
# SIMULATED   Adds what a SimulatedProject needs.
function(csis_test name)
  cmake_parse_arguments(T "STANDALONE;WIDGETS;OPTIMIZED;SIMULATED" "TIMEOUT;COST"
    "SOURCES;PYTHON;COMMAND;USES;NEEDS;LABELS;ENVIRONMENT;ROWS;BENCH" ${ARGN})
  if(T_SIMULATED)
    list(APPEND T_USES csis_test_simulation)
    list(APPEND T_NEEDS cs-image-system simulated_tofu)
  endif()
  if(T_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "csis_test(${name}): unknown arguments: ${T_UNPARSED_ARGUMENTS}")
  elseif(NOT CSIS_STUDIO AND (T_WIDGETS OR "cs-image-studio" IN_LIST T_NEEDS))
    return()
  elseif(T_SOURCES)
    csis_test_flavor_name(flavor ${T_WIDGETS} ${T_OPTIMIZED})
    csis_test_program(T_COMMAND ${name} ${flavor} ${T_STANDALONE} "${T_SOURCES}" "${T_USES}")
  elseif(T_PYTHON)
    set(T_COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${T_PYTHON})
  endif()
  list(GET T_COMMAND 0 program)
  if(TARGET ${program})
    list(APPEND T_NEEDS ${program})
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 600)
  endif()

  set(tests ${name})
  if(T_ROWS)
    list(TRANSFORM T_ROWS REPLACE ".*:" ${name}_ OUTPUT_VARIABLE tests)
  endif()
  foreach(test row IN ZIP_LISTS tests T_ROWS)
    add_test(NAME ${test} COMMAND ${T_COMMAND} ${row})
    set_tests_properties(${test} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${T_TIMEOUT} LABELS "${T_LABELS}")
    set_property(TEST ${test} PROPERTY COST ${T_COST})
    set_property(TEST ${test} PROPERTY ENVIRONMENT QT_QPA_PLATFORM=offscreen CSIS_SOURCE_DIR=${CMAKE_SOURCE_DIR}
      CSIS_BUILD_DIR=${CMAKE_BINARY_DIR} CSIS_SANDBOX_LAUNCHER=${CMAKE_SOURCE_DIR}/packaging/sandbox/launcher.py ${T_ENVIRONMENT})
    add_custom_target(tst_${test})
    csis_test_needs(${test} ${T_NEEDS})
    if(NOT "bench" IN_LIST T_LABELS AND NOT "soak" IN_LIST T_LABELS)
      add_dependencies(csis_tests tst_${test})
    endif()
  endforeach()
  if(T_BENCH)
    csis_test(${name}_bench COMMAND ${T_COMMAND} ${T_BENCH} NEEDS ${T_NEEDS} LABELS bench TIMEOUT ${T_TIMEOUT}
      ENVIRONMENT CSIS_BENCH=1 ${T_ENVIRONMENT})
  endif()
endfunction()

# csis_test_needs(<test> <target>...): adds to the NEEDS of a test.
function(csis_test_needs test)
  foreach(target ${ARGN})
    add_dependencies(tst_${test} ${target})
    if(CSIS_VARIABLE_${target})
      set_property(TEST ${test} APPEND PROPERTY ENVIRONMENT ${CSIS_VARIABLE_${target}}=$<TARGET_FILE:${target}>)
    endif()
  endforeach()
endfunction()

# csis_test_library(<target> [WIDGETS] [OPTIMIZED] SOURCES <file>... [USES <library>...]): helpers for several tests.
function(csis_test_library target)
  cmake_parse_arguments(L "WIDGETS;OPTIMIZED" "" "SOURCES;USES" ${ARGN})
  csis_test_flavor_name(flavor ${L_WIDGETS} ${L_OPTIMIZED})
  add_library(${target} STATIC ${L_SOURCES})
  target_link_libraries(${target} PUBLIC ${L_USES})
  csis_test_flavor(${target} ${flavor})
endfunction()
