# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(runreview_approval SOURCES tst_approval.cpp USES csis_core_runreview)
csis_test(runreview_short SOURCES tst_shortreview.cpp USES csis_core_runreview)
