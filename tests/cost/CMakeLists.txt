# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(cost_estimate SOURCES tst_estimate.cpp USES csis_core_rules)
csis_test(cost_command SOURCES tst_costcommand.cpp ../cloud/standin.cpp ../cloud/standin.h NEEDS cs-image-system)
csis_test(overview_rules STANDALONE SIMULATED SOURCES tst_overviewrules.cpp USES csis_core_overview)
