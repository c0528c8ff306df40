# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(safety_intent SOURCES tst_intentproperty.cpp USES csis_test_trees TIMEOUT 300)

function(csis_story name class label)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/story.sh ${class})
  set_tests_properties(${name} PROPERTIES LABELS ${label} SKIP_RETURN_CODE 77 TIMEOUT 1500
    ENVIRONMENT "CSIS_PROGRAM=$<TARGET_FILE:cs-image-system>")
endfunction()

csis_story(safety_gate test_gate.Gate e2e)
csis_story(safety_runs test_runs.Runs e2e)
csis_story(safety_attached test_volumes.Attached e2e)
csis_story(safety_snapshots test_volumes.Snapshots e2e)
csis_story(safety_buckets test_shared.Buckets e2e)
csis_story(safety_upgrade test_upgrade.Upgrade long)
csis_story(safety_sandbox_records test_upgrade.SandboxRecords e2e)
set_property(TEST safety_upgrade safety_sandbox_records APPEND PROPERTY ENVIRONMENT CSIS_PROVIDER_REUSE=off)
csis_story(safety_reuse_sandbox test_reuse.Sandbox e2e)
csis_story(safety_reuse_cloud test_reuse.Cloud e2e)
csis_story(safety_instances test_volumes.Instances long)
csis_story(safety_shares test_shared.Shares long)
csis_story(stateless_builder test_stateless.Builder e2e)
foreach(story Mistakes Migration Attached Buckets Shares Instances)
  string(TOLOWER ${story} name)
  csis_story(stateless_builder_${name} test_stateless.${story} long)
endforeach()
csis_story(run_speed bench_unchanged.Unchanged bench)
set_tests_properties(safety_attached safety_snapshots safety_upgrade PROPERTIES COST 200)
