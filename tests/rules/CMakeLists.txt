# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(rules_reference SOURCES tst_reference.cpp USES csis_core_rules)
csis_test(rules_facts SOURCES tst_facts.cpp factsfile.h factsfile.cpp USES csis_core_rules TIMEOUT 300 LABELS slow update)
csis_test(rules_findings SOURCES tst_findings.cpp USES csis_core_rules)
csis_test(rules_memory SOURCES tst_memory.cpp USES csis_core_rules)
csis_test(rules_judge SOURCES tst_judge.cpp USES csis_core_rules)
csis_test(rules_silence SOURCES tst_silence.cpp USES csis_core_rules)
csis_test(rules_mending SOURCES tst_mending.cpp USES csis_core_rules)
csis_test(rules_typed_input SOURCES tst_typedinput.cpp USES csis_core_rules)
csis_test(rules_every_key SOURCES tst_everykey.cpp USES csis_core_rules LABELS slow)
csis_test(rules_appendix_b SOURCES tst_appendixb.cpp USES csis_core_rules)
csis_test(rules_explain SOURCES tst_explain.cpp ../config/trees.h ../config/trees.cpp USES csis_core_rules)
csis_test(rules_settings_table SOURCES tst_settingstable.cpp USES csis_core_rules)
