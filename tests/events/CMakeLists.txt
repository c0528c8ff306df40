# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(events SOURCES tst_events.cpp USES csis_workers_desk csis_core_stateless)

foreach(class Bootstrap Stateless Terminal)
  string(TOLOWER ${class} name)
  csis_test(pipeline_${name} PYTHON test_pipeline.py ${class} NEEDS cs-image-system LABELS e2e TIMEOUT 900)
endforeach()
