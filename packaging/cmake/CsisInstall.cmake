# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Data that installs beside the programs.
foreach(folder examples tfmodules)
  if(EXISTS ${CMAKE_SOURCE_DIR}/${folder})
    install(DIRECTORY ${folder} DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio)
  endif()
endforeach()
if(EXISTS ${CMAKE_SOURCE_DIR}/packaging/sandbox)
  install(DIRECTORY packaging/sandbox DESTINATION ${CMAKE_INSTALL_DATADIR}/csis-studio)
endif()
# What a desktop knows the window by.
set(id io.github.csis_studio.CsisStudio)
install(FILES packaging/${id}.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES packaging/${id}.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES packaging/${id}.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps)
install(FILES docs/man/cs-image-studio.1 docs/man/cs-image-system.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
# The state server as a service.
install(FILES docs/man/csis-state-server.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
configure_file(packaging/state-server/csis-state-server.service.in ${CMAKE_BINARY_DIR}/csis-state-server.service @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/csis-state-server.service packaging/state-server/csis-state-server.socket DESTINATION lib/systemd/system)
configure_file(packaging/state-server/csis-state-server-backup.service.in ${CMAKE_BINARY_DIR}/csis-state-server-backup.service @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/csis-state-server-backup.service packaging/state-server/csis-state-server-backup.timer DESTINATION lib/systemd/system)
install(FILES packaging/state-server/csis-state-server.sysusers DESTINATION lib/sysusers.d RENAME csis-state-server.conf)
install(FILES packaging/state-server/config.yaml DESTINATION ${CMAKE_INSTALL_DOCDIR}/state-server)
