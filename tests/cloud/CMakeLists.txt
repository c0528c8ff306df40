# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(cloud_values SOURCES tst_values.cpp USES csis_core_live)
csis_test(cloud_client SOURCES tst_client.cpp standin.cpp standin.h USES csis_workers_cloud)
csis_test(cloud_accounts SOURCES tst_accounts.cpp standin.cpp standin.h USES csis_workers_cloud csis_workers_sandbox)
csis_test(cli_account SOURCES tst_cliaccount.cpp standin.cpp standin.h NEEDS cs-image-system)
csis_test(cli_machines SOURCES tst_climachines.cpp fakemachine.cpp fakemachine.h standin.cpp standin.h USES csis_workers_process
  NEEDS cs-image-system LABELS slow)
csis_test(cloud_connection SOURCES tst_connection.cpp standin.cpp standin.h USES csis_workers_cloud)
csis_test(cloud_botocore SOURCES tst_botocore.cpp USES csis_workers_cloud LABELS slow)
