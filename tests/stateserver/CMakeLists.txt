# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The state server as it runs: its program, real sockets, a real disk.
set(bench_transport BENCH slowClients manyIdleConnections guessedPasswords)
set(bench_tls BENCH stalledHandshakes)
foreach(one protocol transport durability tls backup)
  csis_test(stateserver_${one} SOURCES tst_${one}.cpp USES csis_core_statestore Qt6::Network NEEDS csis-state-server
    ${bench_${one}})
endforeach()
set_property(TEST stateserver_transport stateserver_durability stateserver_tls stateserver_backup PROPERTY LABELS slow)
csis_test(stateserver_disk STANDALONE SOURCES tst_disk.cpp USES csis_workers_stateserver)
# A simulated disk: a sample of its faults by default, and all of them as a soak test.
csis_test(stateserver_powercut STANDALONE SOURCES tst_powercut.cpp simulateddisk.cpp USES csis_workers_stateserver LABELS slow)
csis_test(stateserver_powercut_all COMMAND test_stateserver_powercut LABELS soak TIMEOUT 1800
  ENVIRONMENT CSIS_ALL_CUTS=1 QTEST_FUNCTION_TIMEOUT=1800000)
# A sanitizer has to be loaded first itself.
if(NOT CSIS_SANITIZE)
  add_library(csis_flushwatch MODULE flushwatch.cpp)
  target_link_libraries(csis_flushwatch PRIVATE csis_flags ${CMAKE_DL_LIBS})
  csis_test_needs(stateserver_durability csis_flushwatch)
endif()
csis_test(stateserver_terraform SOURCES tst_terraform.cpp USES csis_core_statestore Qt6::Network NEEDS csis-state-server LABELS e2e basic
  ENVIRONMENT QTEST_FUNCTION_TIMEOUT=300000)
csis_test(stateserver_bench STANDALONE OPTIMIZED SOURCES tst_bench.cpp USES csis_core_statestore Qt6::Network NEEDS csis-state-server
  LABELS bench)

csis_test(stateserver_panel WIDGETS SOURCES tst_panel.cpp USES csis_app_serverpanel Qt6::Network NEEDS csis-state-server)

# End-to-end tests with the real OpenTofu, PostgreSQL and Vault. S3 is emulated.
function(csis_stateserver_script name script)
  csis_test(stateserver_${name} PYTHON ${script} ${ARGN} NEEDS csis-state-server TIMEOUT 900)
endfunction()
csis_stateserver_script(directory test_stores.py DirectoryStore LABELS slow)
csis_stateserver_script(postgresql test_stores.py PostgresStore LABELS slow)
csis_stateserver_script(cluster test_cluster.py LABELS e2e)
csis_stateserver_script(failures test_failures.py LABELS slow)
csis_stateserver_script(mishaps test_mishaps.py LABELS slow)
csis_stateserver_script(failover test_failover.py LABELS e2e)
csis_stateserver_script(clients test_clients.py LABELS e2e)
csis_stateserver_script(vault test_services.py VaultPassword LABELS e2e)
csis_stateserver_script(bucket test_services.py BucketBackup LABELS e2e)
csis_stateserver_script(credentials test_services.py Credentials)
csis_stateserver_script(uploads test_load.py Uploads Memory LABELS slow)
csis_stateserver_script(kills test_load.py Kills LABELS soak)
