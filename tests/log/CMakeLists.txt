# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(log WIDGETS SOURCES tst_log.cpp USES csis_widgets_log
  BENCH aMillionLinesStayFluid)
