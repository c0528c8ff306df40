# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The programs: wiring only.
function(csis_program name folder)
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.h
       ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*/*.h)
  if(sources)
    add_executable(${name} ${sources})
    target_link_libraries(${name} PRIVATE csis_flags ${ARGN})
    csis_use_headers(${name} core)
    install(TARGETS ${name} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT ${name})
  endif()
endfunction()

# The CLI is a library, so that tests run it in their own process. Its commands register themselves, so the program takes all of it.
file(GLOB cli_sources CONFIGURE_DEPENDS cli/*.cpp cli/*.h cli/commands/*.cpp cli/commands/*.h)
list(FILTER cli_sources EXCLUDE REGEX "/main\\.cpp$")
add_library(csis_app_cli STATIC ${cli_sources})
target_link_libraries(csis_app_cli PUBLIC csis_flags csis_workers_stateless csis_workers_pipeline csis_workers_live csis_workers_desk csis_workers_cloud
  PRIVATE CLI11::CLI11)
add_executable(cs-image-system cli/main.cpp)
target_link_libraries(cs-image-system PRIVATE $<LINK_LIBRARY:WHOLE_ARCHIVE,csis_app_cli>)
csis_use_headers(csis_app_cli core)
csis_use_headers(cs-image-system core)
install(TARGETS cs-image-system RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cs-image-system)
if(CSIS_QM_FILES)
  qt_add_resources(cs-image-system cli_languages PREFIX /i18n BASE ${CMAKE_BINARY_DIR}/translations FILES ${CSIS_QM_FILES})
  add_dependencies(cs-image-system csis_lrelease)
endif()
csis_program(csis-state-server stateserver csis_workers_stateserver CLI11::CLI11)

# For packaging/make-bundle. It does not use csis_flags, because a static program cannot have sanitizers.
add_executable(csis-launcher EXCLUDE_FROM_ALL launcher/main.cpp)
target_compile_options(csis-launcher PRIVATE -Wall -Wextra -Wpedantic)
set_property(TARGET csis-launcher PROPERTY LINK_OPTIONS -static-pie -Wl,--gc-sections) # -static-libstdc++ would leave libc shared
set_target_properties(csis-launcher PROPERTIES SKIP_BUILD_RPATH ON) # a static program with a run path crashes at its start

# A program that runs from the build folder finds the examples here; an installed one looks below share/.
file(GENERATE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/csis-data-dir CONTENT "${CMAKE_SOURCE_DIR}\n")

if(NOT CSIS_STUDIO)
  return()
endif()

# What ties window and workers together is a library, so that tests drive the whole window.
file(GLOB studio_sources CONFIGURE_DEPENDS studio/*.cpp studio/*.h)
list(FILTER studio_sources EXCLUDE REGEX "/main\\.cpp$")
add_library(csis_app_studio STATIC ${studio_sources})
target_link_libraries(csis_app_studio PUBLIC csis_flags csis_workers_desk csis_workers_live csis_workers_project csis_widgets_shell csis_widgets_stateless csis_app_serverpanel)
add_executable(cs-image-studio studio/main.cpp)
target_link_libraries(cs-image-studio PRIVATE csis_app_studio)
if(CSIS_QM_FILES)
  qt_add_resources(csis_app_studio languages PREFIX /i18n BASE ${CMAKE_BINARY_DIR}/translations FILES ${CSIS_QM_FILES})
  add_dependencies(csis_app_studio csis_lrelease)
endif()
install(TARGETS cs-image-studio RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT cs-image-studio)

add_library(csis_app_serverpanel STATIC serverpanel/stateservercontroller.cpp serverpanel/stateservercontroller.h
  serverpanel/serverwindow.cpp serverpanel/serverwindow.h)
target_link_libraries(csis_app_serverpanel PUBLIC csis_widgets_stateserver csis_workers_stateclient)

set_target_properties(csis_app_studio csis_app_serverpanel PROPERTIES AUTOMOC ON)
foreach(target csis_app_studio csis_app_serverpanel cs-image-studio)
  csis_use_headers(${target} widgets)
endforeach()
