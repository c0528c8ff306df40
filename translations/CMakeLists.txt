# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Languages of the window. `cmake --build <dir> --target translations` reads new strings into the .ts files.
file(GLOB ts_files CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.ts)
if(ts_files)
  qt_add_lrelease(TS_FILES ${ts_files} LRELEASE_TARGET csis_lrelease QM_FILES_OUTPUT_VARIABLE qm_files OPTIONS -silent)
  set(CSIS_QM_FILES ${qm_files} PARENT_SCOPE)
endif()
add_custom_target(lupdate COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/update.py --lupdate $<TARGET_FILE:Qt6::lupdate>)
add_custom_target(translations)
add_dependencies(translations lupdate)
