# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Each folder holds a target and the inputs that are replayed as a test; with CSIS_FUZZ the targets search on.

add_library(csis_fuzz_target OBJECT target.cpp)
target_link_libraries(csis_fuzz_target PRIVATE csis_flags Qt6::Core)
if(CSIS_FUZZ)
  target_compile_definitions(csis_fuzz_target PUBLIC CSIS_FUZZ)
else()
  csis_use_headers(csis_fuzz_target core)
endif()

# csis_fuzz(<name> <library>...)  ->  fuzz_<name>, the test fuzz_<name>_corpus, and, where no fuzzer is linked, ten
# minutes of changed inputs as fuzz_<name>_mutations.
function(csis_fuzz name)
  add_executable(fuzz_${name} fuzz_${name}.cpp)
  target_link_libraries(fuzz_${name} PRIVATE csis_flags csis_fuzz_target ${ARGN})
  if(CSIS_FUZZ)
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  endif()
  csis_test(fuzz_${name}_corpus COMMAND fuzz_${name} ${CMAKE_CURRENT_SOURCE_DIR}/corpus LABELS fuzz)
  if(NOT CSIS_FUZZ)
    csis_use_headers(fuzz_${name} core)
    csis_test(fuzz_${name}_mutations COMMAND fuzz_${name} --seconds 600 ${CMAKE_CURRENT_SOURCE_DIR}/corpus LABELS soak TIMEOUT 900)
  endif()
endfunction()

file(GLOB targets CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${CMAKE_CURRENT_SOURCE_DIR}/*/CMakeLists.txt)
foreach(listfile ${targets})
  get_filename_component(folder ${listfile} DIRECTORY)
  add_subdirectory(${folder})
endforeach()
