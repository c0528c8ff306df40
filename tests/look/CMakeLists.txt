# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(look WIDGETS SOURCES tst_look.cpp USES csis_widgets_look)
