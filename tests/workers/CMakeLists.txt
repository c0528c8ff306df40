# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
add_executable(testprocess testprocess.cpp)
target_link_libraries(testprocess PRIVATE csis_flags)

csis_test(process STANDALONE SOURCES tst_process.cpp USES csis_workers_process NEEDS testprocess)

csis_test(tools SOURCES tst_tools.cpp USES csis_workers_tools csis_core_rules)
csis_test(sandboxlife SOURCES tst_sandbox.cpp USES csis_workers_sandbox)
csis_test(runs SOURCES tst_runs.cpp USES csis_workers_runs)
csis_test(runs_commit SOURCES tst_commit.cpp USES csis_workers_runs)
csis_test(runs_concealer SOURCES tst_concealer.cpp USES csis_workers_runs)
csis_test(runs_records STANDALONE SOURCES tst_recordstore.cpp USES csis_workers_runs)
csis_test(runs_engine SIMULATED SOURCES tst_engine.cpp)
csis_test(approval_paths SOURCES tst_approvalpaths.cpp USES csis_workers_pipeline csis_workers_stateless)
