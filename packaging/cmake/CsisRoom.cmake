# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# A room is one folder, one static library, and the rooms it may use. The link graph is the floor plan.

# What most rooms of a floor include is compiled once; a unit takes less than half the time with it.
# csis_room_headers(<name> USES <target>... HEADERS <header>...)  ->  target csis_headers_<name>
function(csis_room_headers name)
  cmake_parse_arguments(H "" "" "USES;HEADERS" ${ARGN})
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/headers/${name}.cpp CONTENT "")
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/headers/${name}.txt CONTENT "${H_HEADERS}") # for packaging/lint
  add_library(csis_headers_${name} STATIC EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/headers/${name}.cpp)
  set_target_properties(csis_headers_${name} PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(csis_headers_${name} PRIVATE csis_flags ${H_USES})
  target_precompile_headers(csis_headers_${name} PRIVATE ${H_HEADERS})
endfunction()

# csis_use_headers(<target> <name>): compiles the target with the precompiled header csis_headers_<name>.
function(csis_use_headers target name)
  target_compile_options(${target} PRIVATE -fPIC) # as the header was; a program would get -fPIE
  target_precompile_headers(${target} REUSE_FROM csis_headers_${name})
endfunction()

# csis_room(<floor> <room> [MOC] [USES <target>...])  ->  target csis_<floor>_<room>, sources are the folder's own files.
# MOC is for a library with a Q_OBJECT class, and is implied in widgets.
function(csis_room floor room)
  cmake_parse_arguments(R "MOC" "" "USES" ${ARGN})
  set(target csis_${floor}_${room})
  file(GLOB sources CONFIGURE_DEPENDS ${room}/*.cpp ${room}/*.h ${room}/*.qrc)
  add_library(${target} STATIC ${sources})
  target_link_libraries(${target} PUBLIC csis_flags ${R_USES})
  if(floor STREQUAL "widgets")
    set(R_MOC ON)
    csis_use_headers(${target} widgets)
  else()
    csis_use_headers(${target} core)
  endif()
  set_target_properties(${target} PROPERTIES AUTOMOC ${R_MOC} AUTORCC ON)
endfunction()
