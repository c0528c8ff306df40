# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test_library(csis_test_trees SOURCES treesupport.cpp meaning.cpp USES csis_core_lifecycle)

csis_test(lifecycle_reference SOURCES tst_reference.cpp USES csis_test_trees)
csis_test(lifecycle_golden SOURCES tst_golden.cpp USES csis_test_trees LABELS update)
csis_test(lifecycle_provenance SOURCES tst_provenance.cpp USES csis_test_trees LABELS slow)
csis_test(lifecycle_emitter SOURCES tst_emitter.cpp USES csis_test_trees LABELS slow)
csis_test(lifecycle_recording SOURCES tst_recording.cpp USES csis_test_trees)
csis_test(lifecycle_sealing SOURCES tst_sealing.cpp USES csis_test_trees csis_core_rules LABELS slow)
csis_test(lifecycle_statemove SOURCES tst_statemove.cpp USES csis_test_trees)
csis_test(lifecycle_scripts SOURCES tst_scripts.cpp USES csis_test_trees)
csis_test(lifecycle_guards SOURCES tst_guards.cpp USES csis_test_trees)
csis_test(lifecycle_speed STANDALONE OPTIMIZED SOURCES bench_generation.cpp USES csis_core_rules csis_tests_synthetic
  LABELS bench)

# The golden files are the emission, so the real tool judges them: one test a root.
file(GLOB roots CONFIGURE_DEPENDS RELATIVE ${CMAKE_SOURCE_DIR}/tests/golden ${CMAKE_SOURCE_DIR}/tests/golden/*/generated/*/*/*-generation)
list(FILTER roots EXCLUDE REGEX "/image-generation$") # another tool's
foreach(root ${roots})
  string(REPLACE "/" ";" steps ${root})
  list(POP_FRONT steps example)
  list(GET steps 2 builder)
  list(JOIN steps "/" below)
  csis_test(emitted.${example}.${builder} PYTHON check_root.py ${CMAKE_SOURCE_DIR} ${example} ${below})
endforeach()
