# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(stateless_markers SOURCES tst_markers.cpp USES csis_core_stateless)
csis_test(stateless_identity SOURCES tst_identity.cpp USES csis_core_stateless)
csis_test(stateless_source SOURCES tst_source.cpp USES csis_core_stateless)
csis_test(stateless_convergence SOURCES tst_convergence.cpp USES csis_core_stateless)
csis_test(stateless_mirror SOURCES tst_mirror.cpp USES csis_workers_stateless)
csis_test(stateless_discovery SOURCES tst_discovery.cpp USES csis_workers_stateless)
