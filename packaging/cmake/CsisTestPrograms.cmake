# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0

# How csis_test() turns sources into programs. A flavor is "core" or "widgets", with "_optimized" appended for
# benchmarks and property tests. The other flavors are compiled with -O0, which is much quicker.

# Qt defines the directory of each test as a macro, which would rule out a shared precompiled header.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)

function(csis_test_flags target flavor)
  target_link_libraries(${target} PRIVATE csis_flags Qt6::Test Qt6::Network)
  if(flavor MATCHES "widgets")
    target_link_libraries(${target} PRIVATE Qt6::Widgets)
  endif()
  if(NOT flavor MATCHES "optimized")
    set_target_properties(${target} PROPERTIES CSIS_UNOPTIMIZED ON)
    target_compile_options(${target} PRIVATE -O0)
  endif()
  # Programs and object libraries can only share a precompiled header if both use -fPIC.
  target_compile_options(${target} PRIVATE -fPIC)
endfunction()

function(csis_test_flavor target flavor)
  csis_test_flags(${target} ${flavor})
  target_link_libraries(${target} PRIVATE csis_test_support)
  target_precompile_headers(${target} REUSE_FROM csis_test_headers_${flavor})
endfunction()

# Runs moc on a test. Without include paths it takes milliseconds; AUTOMOC takes seconds for each program.
function(csis_test_moc program source)
  cmake_path(GET source STEM stem)
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/moc/${program})
  add_custom_command(OUTPUT ${folder}/${stem}.moc DEPENDS ${source} VERBATIM
    COMMAND Qt6::moc -i --no-notes ${source} -o ${folder}/${stem}.moc)
  target_sources(${program} PRIVATE ${folder}/${stem}.moc)
  target_include_directories(${program} SYSTEM PRIVATE ${folder})
endfunction()

# Links a helper source into a program. It is compiled once, however many tests list it.
function(csis_test_helper program flavor source)
  file(RELATIVE_PATH path ${CMAKE_SOURCE_DIR}/tests ${source})
  string(REGEX REPLACE "^(core|widgets)" "" level ${flavor})
  string(MAKE_C_IDENTIFIER csis_helper_${path}${level} helper)
  if(NOT TARGET ${helper})
    add_library(${helper} OBJECT EXCLUDE_FROM_ALL ${source})
    csis_test_flavor(${helper} ${flavor})
    foreach(library ${ARGN})
      target_link_libraries(${helper} PRIVATE $<COMPILE_ONLY:${library}>)
    endforeach()
  endif()
  target_link_libraries(${program} PRIVATE ${helper})
endfunction()

# A test needs a program of its own if it has its own main(), declares something that must be in the global
# namespace, or if its CMakeLists.txt uses the target tst_<name> for more than add_dependencies().
function(csis_test_can_share result name main)
  set(${result} OFF PARENT_SCOPE)
  file(STRINGS ${main} standard_main REGEX "^CSIS_(WIDGET_)?TEST_MAIN")
  file(STRINGS ${main} overrides REGEX "^extern \"C\"|^void \\*operator new|^Q_DECLARE_METATYPE|^namespace [a-zA-Z]|^#(define|if)")
  if(NOT CSIS_GROUP_TESTS OR NOT standard_main OR overrides)
    return()
  endif()
  file(READ ${CMAKE_CURRENT_SOURCE_DIR}/CMakeLists.txt text)
  string(REGEX REPLACE "add_dependencies\\([^)]*\\)|tst_[^ \n)]*\\.[a-z]+" "" text "${text}")
  string(REGEX MATCHALL "tst_[a-z_0-9]*" mentions "${text}")
  foreach(mention ${mentions})
    if("tst_${name}" MATCHES "^${mention}")
      return()
    endif()
  endforeach()
  set(${result} ON PARENT_SCOPE)
endfunction()

# Defines the target tst_<name> and sets <command> to the command line that runs the test. The first source is the
# test; the others are helpers. With CSIS_GROUP_TESTS, the tests of one directory and flavor are compiled together.
function(csis_test_program command name flavor sources libraries)
  list(POP_FRONT sources main)
  cmake_path(ABSOLUTE_PATH main NORMALIZE)
  csis_test_can_share(shared ${name} ${main})
  set(program tst_${name})
  set(arguments)
  if(shared)
    cmake_path(GET CMAKE_CURRENT_SOURCE_DIR FILENAME folder)
    cmake_path(GET main FILENAME file)
    set(program tests_${folder}_${flavor})
    set(arguments ${file} tst_${name})
    add_custom_target(tst_${name})
    add_dependencies(tst_${name} ${program})
  endif()
  if(NOT TARGET ${program})
    add_executable(${program})
    csis_test_flavor(${program} ${flavor})
    if(shared)
      set(unit ${CMAKE_CURRENT_BINARY_DIR}/${program}.cpp)
      set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/CsisJoinTests.cmake)
      set(joined $<TARGET_PROPERTY:${program},CSIS_JOINED>)
      add_custom_command(OUTPUT ${unit} DEPENDS ${joined} ${script} VERBATIM
        COMMAND ${CMAKE_COMMAND} -DOUTPUT=${unit} "-DSOURCES=${joined}" -P ${script})
      target_sources(${program} PRIVATE ${unit})
      target_compile_options(${program} PRIVATE -Wno-subobject-linkage) # GCC takes the tests for headers
      target_link_libraries(${program} PRIVATE csis_test_group)
    endif()
  endif()
  if(shared)
    set_property(TARGET ${program} APPEND PROPERTY CSIS_JOINED ${main})
  else()
    target_sources(${program} PRIVATE ${main})
  endif()
  csis_test_moc(${program} ${main})
  target_link_libraries(${program} PRIVATE ${libraries})
  foreach(source ${sources})
    if(source MATCHES "\\.cpp$")
      cmake_path(ABSOLUTE_PATH source NORMALIZE)
      csis_test_helper(${program} ${flavor} ${source} ${libraries})
    endif()
  endforeach()
  set(${command} ${program} ${arguments} PARENT_SCOPE)
endfunction()
