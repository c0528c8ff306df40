# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Language level, warnings and the optional parts of the build.
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
# No library has generated headers, so moc, rcc and the compiler need not wait for the libraries below.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
set(CMAKE_OPTIMIZE_DEPENDENCIES ON)
set(CMAKE_ADD_CUSTOM_COMMAND_DEPENDS_EXPLICIT_ONLY ON)
set(CMAKE_AUTOMOC_COMPILER_PREDEFINES OFF)
# CMake passes these directories to moc, which would spend a third of its time reading the standard library.
list(FILTER CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES EXCLUDE REGEX "/c[+][+](/|$)")
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)

option(CSIS_STUDIO "Build the desktop application" ON)
option(CSIS_TESTS "Build the tests" ON)
option(CSIS_GROUP_TESTS "Link the tests of a directory into one program" OFF)
option(CSIS_FUZZ "Build the fuzz targets against libFuzzer (clang)" OFF)
option(CSIS_HARDENING "Hardening flags for released binaries" OFF)
set(CSIS_SANITIZE "" CACHE STRING "Sanitizers, comma separated, e.g. address,undefined")
option(CSIS_COVERAGE "Instrument for coverage" OFF)

include(CheckCXXCompilerFlag)
include(CheckLinkerFlag)

# Adds those of the flags that this compiler supports on this processor.
function(csis_optional_flags)
  set(CMAKE_REQUIRED_FLAGS -Werror) # Clang only warns about a flag that it ignores
  foreach(flag ${ARGN})
    string(MAKE_C_IDENTIFIER CSIS_HAS${flag} supported)
    check_cxx_compiler_flag(${flag} ${supported})
    if(${supported})
      target_compile_options(csis_flags INTERFACE ${flag})
    endif()
  endforeach()
endfunction()

add_library(csis_flags INTERFACE)
target_include_directories(csis_flags INTERFACE ${CMAKE_SOURCE_DIR})
target_compile_options(csis_flags INTERFACE -Wall -Wextra -Wpedantic -Wnon-virtual-dtor -Woverloaded-virtual
  -Wcast-align -Wno-missing-field-initializers)
target_compile_definitions(csis_flags INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_CONTEXTLESS_CONNECT QT_NO_KEYWORDS QT_NO_URL_CAST_FROM_STRING
  QT_WARN_DEPRECATED_UP_TO=0x060800 # the oldest supported Qt lacks the replacements of what later ones deprecate
  CSIS_VERSION="${PROJECT_VERSION}")
# GCC 16 reports this for a braced list in a branch of `?:`, although the list outlives its use.
csis_optional_flags(-Wno-dangling-pointer)
# GCC spends a tenth of its time collecting garbage unless it may use 1 GB first.
csis_optional_flags(--param=ggc-min-heapsize=1048576)
if(CSIS_HARDENING)
  csis_optional_flags(-fstack-protector-strong -fstack-clash-protection -fcf-protection -mbranch-protection=standard)
  target_compile_options(csis_flags INTERFACE
    -U_FORTIFY_SOURCE $<$<NOT:$<BOOL:$<TARGET_PROPERTY:CSIS_UNOPTIMIZED>>>:-D_FORTIFY_SOURCE=3> -D_GLIBCXX_ASSERTIONS)
  target_link_options(csis_flags INTERFACE -Wl,-z,relro,-z,now)
endif()
if(CSIS_SANITIZE)
  target_compile_options(csis_flags INTERFACE -fsanitize=${CSIS_SANITIZE} -fno-omit-frame-pointer -D_GLIBCXX_ASSERTIONS)
  # GCC would put red zones around the data of each undefined-behavior check, which makes programs large and slow to start.
  csis_optional_flags(--param=asan-globals=0)
  # Relocating the sanitizers' tables would take half of each program's start.
  target_link_options(csis_flags INTERFACE -fsanitize=${CSIS_SANITIZE} -no-pie)
  # The sanitizers need shared runtimes, and those of this compiler may be newer than the system's.
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libasan.so OUTPUT_VARIABLE runtime OUTPUT_STRIP_TRAILING_WHITESPACE)
  file(REAL_PATH ${runtime} runtime)
  cmake_path(GET runtime PARENT_PATH runtimes)
  list(APPEND CMAKE_BUILD_RPATH ${runtimes})
else()
  # The programs must start on Debian 13, whose libstdc++ is older than GCC 16.
  add_link_options(-static-libstdc++)
endif()
if(CSIS_COVERAGE)
  target_compile_options(csis_flags INTERFACE --coverage)
  target_link_options(csis_flags INTERFACE --coverage)
endif()

# An unused library is loaded at each start, and Qt Network brings 40 others with it.
add_link_options(LINKER:--as-needed)

# mold 2.37 cannot read the linker script through which GCC adds libatomic, and nothing here needs that library.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  set(without_libatomic -fno-link-libatomic)
endif()
check_linker_flag(CXX "-fuse-ld=mold;${without_libatomic}" CSIS_HAS_MOLD)
if(CSIS_HAS_MOLD AND NOT CMAKE_LINKER_TYPE)
  set(CMAKE_LINKER_TYPE MOLD)
  add_link_options(${without_libatomic})
  string(APPEND CMAKE_EXE_LINKER_FLAGS " ${without_libatomic}") # for the checks that follow
endif()

find_program(CSIS_CCACHE ccache)
if(CSIS_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CSIS_CCACHE} base_dir=${CMAKE_SOURCE_DIR} depend_mode=true sloppiness=pch_defines,time_macros,locale)
  # ccache does not recognize GCC by the name c++, and would make each precompiled header again in a new clone.
  if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER compiler_type=gcc)
  endif()
endif()
# With absolute paths in the unity files, a second clone would find nothing in the cache.
set(CMAKE_UNITY_BUILD_RELOCATABLE ON)
add_feature_info(ccache CSIS_CCACHE "compiler cache")
add_feature_info(Studio CSIS_STUDIO "desktop application")
add_feature_info(tests CSIS_TESTS "test suite")
