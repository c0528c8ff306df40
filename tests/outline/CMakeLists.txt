# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(outline WIDGETS SOURCES tst_outline.cpp USES csis_widgets_outline
  BENCH thousandsOfItemsStayQuick)
