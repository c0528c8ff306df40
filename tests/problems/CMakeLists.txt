# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(problems WIDGETS SOURCES tst_problems.cpp USES csis_widgets_problems)
