# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(providers_usage SOURCES tst_usage.cpp USES csis_core_providers)
csis_test(providers_schema SOURCES tst_schema.cpp USES csis_core_providers)
csis_test(providers_package SOURCES tst_package.cpp USES csis_workers_providers)

add_executable(providers_owner owner.cpp)
target_link_libraries(providers_owner PRIVATE csis_workers_providers)
csis_test_flavor(providers_owner core)

add_executable(providers_pool_server pool.cpp poolserver.cpp poolsettings.cpp)
target_link_libraries(providers_pool_server PRIVATE csis_workers_providers)
csis_test_flavor(providers_pool_server core)
add_executable(providers_pool poolmain.cpp poolsettings.cpp)
target_link_libraries(providers_pool PRIVATE csis_flags Qt6::Core)
csis_use_headers(providers_pool core)
add_dependencies(providers_pool providers_pool_server)

set(libraries csis_workers_providers csis_workers_tools)
csis_test(providers_plans SOURCES tst_plans.cpp fixture.cpp USES ${libraries} LABELS e2e TIMEOUT 1200 COST 550)
csis_test(providers_failures SOURCES tst_failures.cpp fixture.cpp USES ${libraries} NEEDS providers_owner LABELS e2e)
csis_test(providers_terraform SOURCES tst_terraform.cpp fixture.cpp USES ${libraries} LABELS long
  ROWS plansAreEqual:current plansAreEqual:oldest)
set_tests_properties(providers_terraform_oldest PROPERTIES LABELS soak)
