# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Data that installs beside the programs.
# Each program is a component, named after it; packaging/assemble makes a package of each.

# Installs the man page of a program, with the version filled in.
function(csis_install_man_page program)
  configure_file(docs/man/${program}.1 ${CMAKE_BINARY_DIR}/man/${program}.1 @ONLY)
  install(FILES ${CMAKE_BINARY_DIR}/man/${program}.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endfunction()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME cs-image-system)
foreach(folder examples tfmodules)
  if(EXISTS ${CMAKE_SOURCE_DIR}/${folder})
    install(DIRECTORY ${folder} DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio
      REGEX "/(\\.csis|\\.terraform|_private|generated)$|\\.tfstate" EXCLUDE)
  endif()
endforeach()
if(EXISTS ${CMAKE_SOURCE_DIR}/packaging/sandbox)
  install(DIRECTORY packaging/sandbox DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio PATTERN __pycache__ EXCLUDE)
endif()
install(PROGRAMS packaging/install-tool DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio)
install(FILES packaging/lib/common.sh packaging/lib/opentofu.sh packaging/lib/sandbox.sh DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio/lib)
csis_install_man_page(cs-image-system)
install(DIRECTORY docs DESTINATION ${CMAKE_INSTALL_DOCDIR} PATTERN man EXCLUDE)
install(FILES README.md CHANGELOG.md SECURITY.md DESTINATION ${CMAKE_INSTALL_DOCDIR})

if(CSIS_STUDIO)
  set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME cs-image-studio)
  # What a desktop knows the window by.
  set(id io.github.csis_studio.CsisStudio)
  install(FILES packaging/${id}.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
  install(FILES packaging/${id}.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
  install(FILES packaging/${id}.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
  csis_install_man_page(cs-image-studio)
endif()

set(CMAKE_INSTALL_DEFAULT_COMPONENT_NAME csis-state-server)
# The state server as a service.
csis_install_man_page(csis-state-server)
configure_file(packaging/state-server/csis-state-server.service.in ${CMAKE_BINARY_DIR}/csis-state-server.service @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/csis-state-server.service packaging/state-server/csis-state-server.socket DESTINATION lib/systemd/system)
configure_file(packaging/state-server/csis-state-server-backup.service.in ${CMAKE_BINARY_DIR}/csis-state-server-backup.service @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/csis-state-server-backup.service packaging/state-server/csis-state-server-backup.timer DESTINATION lib/systemd/system)
install(FILES packaging/state-server/csis-state-server.sysusers DESTINATION lib/sysusers.d RENAME csis-state-server.conf)
install(FILES packaging/state-server/config.yaml DESTINATION ${CMAKE_INSTALL_DOCDIR}/state-server)
