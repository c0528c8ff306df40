# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# cmake -DOUTPUT=<file> -DTOP=<source directory> -DSOURCES=<list> -P CsisJoinTests.cmake
# Writes one translation unit for several tests, so that their headers are parsed and instantiated once. Each test gets
# a namespace of its own. Its #include lines come first, outside it, which makes them do nothing inside.
set(includes "#include <QtCore/qtmochelpers.h>" "#include <QtCore/qxptype_traits.h>") # for the moc output
set(bodies "")
set(number 0)
foreach(source ${SOURCES})
  file(STRINGS ${source} lines REGEX "^#include ")
  list(FILTER lines EXCLUDE REGEX "\\.moc\"")
  list(APPEND includes ${lines})
  math(EXPR number "${number} + 1")
  cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${TOP}) # so that clones share the compiler cache
  string(APPEND bodies "namespace test${number} {\n#include \"${source}\"\n}\n")
endforeach()
list(REMOVE_DUPLICATES includes)
list(JOIN includes "\n" includes)
file(WRITE ${OUTPUT} "${includes}\n${bodies}")
