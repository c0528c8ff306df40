# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(terraform_backends SOURCES tst_backends.cpp USES csis_core_terraform)
csis_test(terraform_versions STANDALONE SOURCES tst_versions.cpp USES csis_core_terraform)
csis_test(terraform_collector SOURCES tst_collector.cpp USES csis_core_terraform LABELS update)
csis_test(terraform_gated STANDALONE SOURCES tst_gated.cpp USES csis_core_terraform)
csis_test(terraform_sensitive_tool SOURCES tst_sensitive.cpp USES csis_core_terraform NEEDS cs-image-system)
