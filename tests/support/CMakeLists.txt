# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
add_library(csis_test_support STATIC testmain.cpp testmain.h program.h wholerun.h)
target_link_libraries(csis_test_support PUBLIC csis_flags csis_core_base Qt6::Test)

add_library(csis_test_group STATIC EXCLUDE_FROM_ALL testgroup.cpp testgroup.h)
target_compile_definitions(csis_test_group INTERFACE CSIS_TEST_GROUP)

# The headers that most tests include are compiled once for each flavor.
foreach(flavor core widgets core_optimized widgets_optimized)
  if(flavor MATCHES "widgets" AND NOT CSIS_STUDIO)
    continue()
  endif()
  set(target csis_test_headers_${flavor})
  add_executable(${target} EXCLUDE_FROM_ALL headers.cpp)
  csis_test_flags(${target} ${flavor})
  target_precompile_headers(${target} PRIVATE ${CSIS_TEST_HEADERS})
  if(flavor MATCHES "widgets")
    target_precompile_headers(${target} PRIVATE <QAction> <QApplication> <QComboBox> <QLabel> <QLineEdit> <QMainWindow>
      <QPlainTextEdit> <QPushButton> <QSignalSpy> <QTreeView>)
  endif()
endforeach()
# These are linked before the product's libraries, so their copies of inline functions are the ones that benchmarks run.
foreach(target csis_test_support csis_test_group)
  csis_test_flags(${target} core_optimized)
  target_precompile_headers(${target} REUSE_FROM csis_test_headers_core_optimized)
endforeach()
