# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(review_runs SIMULATED SOURCES tst_remaining.cpp TIMEOUT 1500 LABELS slow second-pass COST 190)
csis_test(review_access SIMULATED SOURCES tst_access.cpp LABELS slow)
csis_test(review_keys SIMULATED SOURCES tst_writtenkeys.cpp LABELS slow)
if(CSIS_STUDIO)
  csis_test(review_views WIDGETS SIMULATED SOURCES tst_pendingviews.cpp USES csis_widgets_shell LABELS slow)
  csis_test(review_every_field WIDGETS SIMULATED SOURCES tst_everyfield.cpp USES csis_widgets_shell TIMEOUT 1800 LABELS long
    COST 700 ENVIRONMENT QTEST_FUNCTION_TIMEOUT=1800000)
endif()
