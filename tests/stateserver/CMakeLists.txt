# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The state server as it runs: its program, real sockets, a real disk.
foreach(one protocol transport durability tls backup)
  csis_test(stateserver_${one} SOURCES tst_${one}.cpp USES csis_core_statestore Qt6::Network TIMEOUT 300
    ENVIRONMENT "CSIS_STATE_SERVER=$<TARGET_FILE:csis-state-server>")
  add_dependencies(tst_stateserver_${one} csis-state-server)
endforeach()
csis_test(stateserver_disk SOURCES tst_disk.cpp USES csis_workers_stateserver)
# A simulated disk: a sample of its faults by default, and all of them as a soak test.
csis_test(stateserver_powercut SOURCES tst_powercut.cpp simulateddisk.cpp USES csis_workers_stateserver TIMEOUT 300)
add_test(NAME stateserver_powercut_all COMMAND tst_stateserver_powercut)
set_tests_properties(stateserver_powercut_all PROPERTIES LABELS soak TIMEOUT 1800
  ENVIRONMENT "CSIS_ALL_CUTS=1;QTEST_FUNCTION_TIMEOUT=1800000;AWS_EC2_METADATA_DISABLED=true")
# A sanitizer has to be loaded first itself.
if(NOT CSIS_SANITIZE)
  add_library(csis_flushwatch MODULE flushwatch.cpp)
  target_link_libraries(csis_flushwatch PRIVATE csis_flags ${CMAKE_DL_LIBS})
  add_dependencies(tst_stateserver_durability csis_flushwatch)
  set_property(TEST stateserver_durability APPEND PROPERTY ENVIRONMENT "CSIS_FLUSHWATCH=$<TARGET_FILE:csis_flushwatch>")
endif()
csis_test(stateserver_terraform SOURCES tst_terraform.cpp USES csis_core_statestore Qt6::Network LABELS e2e TIMEOUT 600
  ENVIRONMENT "QTEST_FUNCTION_TIMEOUT=300000" "CSIS_STATE_SERVER=$<TARGET_FILE:csis-state-server>")
add_dependencies(tst_stateserver_terraform csis-state-server)
csis_test(stateserver_bench SOURCES tst_bench.cpp USES csis_core_statestore Qt6::Network LABELS bench TIMEOUT 300
  ENVIRONMENT "CSIS_STATE_SERVER=$<TARGET_FILE:csis-state-server>")
add_dependencies(tst_stateserver_bench csis-state-server)

csis_test(stateserver_panel SOURCES tst_panel.cpp USES csis_app_serverpanel Qt6::Network
  ENVIRONMENT "CSIS_STATE_SERVER=$<TARGET_FILE:csis-state-server>" "AWS_EC2_METADATA_DISABLED=true")
add_dependencies(tst_stateserver_panel csis-state-server)

# End-to-end tests with the real OpenTofu, PostgreSQL and Vault. S3 is emulated.
function(csis_stateserver_script name script)
  cmake_parse_arguments(T "" "" "CLASSES;LABELS" ${ARGN})
  add_test(NAME stateserver_${name} COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${T_CLASSES})
  set_tests_properties(stateserver_${name} PROPERTIES SKIP_RETURN_CODE 77 TIMEOUT 900 LABELS "${T_LABELS}"
    ENVIRONMENT "CSIS_STATE_SERVER=$<TARGET_FILE:csis-state-server>")
endfunction()
csis_stateserver_script(directory test_stores.py CLASSES DirectoryStore)
csis_stateserver_script(postgresql test_stores.py CLASSES PostgresStore)
csis_stateserver_script(cluster test_cluster.py LABELS e2e)
csis_stateserver_script(failures test_failures.py)
csis_stateserver_script(failover test_failover.py LABELS e2e)
csis_stateserver_script(clients test_clients.py LABELS e2e)
csis_stateserver_script(vault test_services.py CLASSES VaultPassword LABELS e2e)
csis_stateserver_script(bucket test_services.py CLASSES BucketBackup LABELS e2e)
csis_stateserver_script(credentials test_services.py CLASSES Credentials)
csis_stateserver_script(uploads test_load.py CLASSES Uploads Memory)
csis_stateserver_script(kills test_load.py CLASSES Kills LABELS soak)
