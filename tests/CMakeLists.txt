# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# csis_test(<name> SOURCES <file>... [USES <target>...] [LABELS <label>...] [TIMEOUT <s>] [ENVIRONMENT <k=v>...])
# A test program that exits 77 says it was not run because something optional is absent.
set(CMAKE_UNITY_BUILD OFF) # see CsisJoinTests.cmake
set(CMAKE_AUTOMOC OFF)     # see csis_test_moc()
set(CMAKE_AUTORCC OFF)
include(CsisTestPrograms)
add_subdirectory(support)

function(csis_test name)
  cmake_parse_arguments(T "" "TIMEOUT" "SOURCES;USES;LABELS;ENVIRONMENT;ROWS" ${ARGN})
  set(flavor core)
  if(T_USES MATCHES "[Ww]idgets|csis_app_|csis_tests_studio|Gui")
    set(flavor widgets)
  endif()
  if("bench" IN_LIST T_LABELS OR name MATCHES "_(property|oracle)$")
    string(APPEND flavor _optimized)
  endif()
  csis_test_program(command ${name} ${flavor} "${T_SOURCES}" "${T_USES}")
  # ROWS: "function:row", each a test of its own that may run beside the others
  set(tests ${name})
  if(T_ROWS)
    set(tests)
    foreach(row ${T_ROWS})
      string(REGEX REPLACE ".*:" "${name}_" one ${row})
      add_test(NAME ${one} COMMAND ${command} ${row})
      list(APPEND tests ${one})
    endforeach()
  else()
    add_test(NAME ${name} COMMAND ${command})
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 120)
  endif()
  set_tests_properties(${tests} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT ${T_TIMEOUT} LABELS "${T_LABELS}"
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;CSIS_SOURCE_DIR=${CMAKE_SOURCE_DIR};CSIS_BUILD_DIR=${CMAKE_BINARY_DIR};${T_ENVIRONMENT}")
endfunction()

file(GLOB folders CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/*/CMakeLists.txt)
foreach(listfile ${folders})
  get_filename_component(folder ${listfile} DIRECTORY)
  if(NOT folder STREQUAL "support")
    add_subdirectory(${folder})
  endif()
endforeach()

# No test may query the instance metadata service or check for updates. GOGC saves the AWS provider CPU time.
function(csis_set_test_environment directory)
  get_property(tests DIRECTORY ${directory} PROPERTY TESTS)
  set_property(TEST ${tests} DIRECTORY ${directory} APPEND PROPERTY ENVIRONMENT
    AWS_EC2_METADATA_DISABLED=true CHECKPOINT_DISABLE=1 GOGC=400 XDG_STATE_HOME=${CMAKE_BINARY_DIR}/state)
  if(CSIS_SANITIZE)
    set_property(TEST ${tests} DIRECTORY ${directory} APPEND PROPERTY ENVIRONMENT UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1
      LSAN_OPTIONS=print_suppressions=0:suppressions=${CMAKE_SOURCE_DIR}/tests/support/library-leaks.txt
      TSAN_OPTIONS=suppressions=${CMAKE_SOURCE_DIR}/tests/support/library-races.txt)
  endif()
  # ./test offers three slots for each core. Tests that apply spend most of their time in the provider's fixed delays.
  foreach(test ${tests})
    get_property(labels TEST ${test} DIRECTORY ${directory} PROPERTY LABELS)
    get_property(cost TEST ${test} DIRECTORY ${directory} PROPERTY COST)
    get_property(timeout TEST ${test} DIRECTORY ${directory} PROPERTY TIMEOUT)
    if(CSIS_SANITIZE AND timeout) # instrumented programs are several times slower
      math(EXPR timeout "${timeout} * 5")
      set_property(TEST ${test} DIRECTORY ${directory} PROPERTY TIMEOUT ${timeout})
    endif()
    if(NOT labels MATCHES "e2e|long|modules")
      set_property(TEST ${test} DIRECTORY ${directory} PROPERTY PROCESSORS 2)
    elseif(NOT cost)
      set_property(TEST ${test} DIRECTORY ${directory} PROPERTY COST 100) # the short tests fill the end of the run
    endif()
  endforeach()
  get_property(children DIRECTORY ${directory} PROPERTY SUBDIRECTORIES)
  foreach(child ${children})
    csis_set_test_environment(${child})
  endforeach()
endfunction()
csis_set_test_environment(${CMAKE_CURRENT_SOURCE_DIR})
