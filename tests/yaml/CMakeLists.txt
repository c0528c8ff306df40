# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(yaml_reader SOURCES tst_reader.cpp USES csis_core_yaml BENCH limits)
csis_test(yaml_record SOURCES tst_record.cpp USES csis_core_yaml)
csis_test(yaml_edits SOURCES tst_edits.cpp USES csis_core_yaml)
csis_test_library(csis_test_edits OPTIMIZED SOURCES editsteps.cpp editwords.cpp editfaults.cpp randomyaml.cpp plainvalue.cpp
  USES csis_core_yaml)
csis_test(yaml_edit_property STANDALONE OPTIMIZED SOURCES tst_editproperty.cpp USES csis_test_edits TIMEOUT 900
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=900000 LABELS slow)
csis_test(yaml_edit_property_all COMMAND test_yaml_edit_property edits LABELS soak TIMEOUT 1800
  ENVIRONMENT CSIS_EDITS=100000 QTEST_FUNCTION_TIMEOUT=1800000)
csis_test(yaml_unsharing SOURCES tst_unsharing.cpp USES csis_test_edits)
csis_test(yaml_findings SOURCES tst_findings.cpp USES csis_core_yaml
  BENCH repeatedKeysAreReadInTime)
