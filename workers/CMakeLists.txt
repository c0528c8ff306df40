# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Disk, processes, sockets and threads. Built on core alone.
csis_room(workers files USES csis_core_lifecycle)
csis_room(workers process USES csis_core_base)
csis_room(workers net USES csis_core_base CURL::libcurl)
csis_room(workers tools USES csis_workers_process csis_workers_files csis_core_live)
csis_room(workers providers USES csis_core_providers csis_workers_process csis_workers_files Qt6::Network PkgConfig::libnghttp2)
csis_room(workers cloud USES csis_workers_process csis_workers_files csis_workers_net csis_core_rules)
csis_room(workers sandbox USES csis_workers_tools csis_core_rules Qt6::Network)
csis_room(workers store USES csis_core_stateless csis_workers_cloud)
csis_room(workers runs USES csis_workers_store csis_workers_providers csis_workers_sandbox csis_workers_tools csis_workers_cloud csis_core_operations csis_core_stateless)
csis_room(workers stateless USES csis_core_stateless csis_workers_cloud csis_workers_runs)
csis_room(workers live USES csis_workers_files csis_core_rules Qt6::Concurrent)
csis_room(workers desk USES csis_core_desk csis_workers_cloud csis_workers_runs Qt6::Concurrent)
csis_room(workers stateserver USES csis_workers_stateclient csis_workers_cloud Qt6::Network PkgConfig::libpq)
csis_room(workers stateclient USES csis_core_statestore csis_workers_net)
