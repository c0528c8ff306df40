# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(hcl_write SOURCES tst_write.cpp USES csis_core_hcl)
csis_test(hcl_format SOURCES tst_format.cpp USES csis_core_hcl)
csis_test(hcl_speed STANDALONE OPTIMIZED SOURCES tst_speed.cpp USES csis_core_hcl LABELS bench)
csis_test(hcl_parse SOURCES tst_parse.cpp USES csis_core_hcl
  BENCH hostileTextsTakeNoLonger)
csis_test(hcl_evaluate SOURCES tst_evaluate.cpp USES csis_core_hcl)
csis_test(hcl_functions SOURCES tst_functions.cpp USES csis_core_hcl)
csis_test(hcl_specsuite SOURCES tst_specsuite.cpp USES csis_core_hcl)
csis_test(hcl_policy SOURCES tst_policy.cpp USES csis_core_hcl)
csis_test(hcl_fmt_property OPTIMIZED SOURCES tst_fmtproperty.cpp USES csis_core_hcl LABELS slow)
csis_test(hcl_meaning SOURCES tst_meaning.cpp USES csis_core_hcl)
