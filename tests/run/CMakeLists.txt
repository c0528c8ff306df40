# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(run WIDGETS SOURCES tst_run.cpp USES csis_widgets_run)
