# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# The state server without its sockets and its disk.
csis_test(statestore_access SOURCES tst_access.cpp USES csis_core_statestore LABELS slow)
csis_test(statestore_locks SOURCES tst_locks.cpp USES csis_core_statestore)
csis_test(statestore_states SOURCES tst_states.cpp USES csis_core_statestore)
csis_test(statestore_secrets SOURCES tst_secrets.cpp USES csis_core_statestore
  BENCH unknownUsersTakeAsLong)
csis_test(statestore_settings SOURCES tst_settings.cpp USES csis_core_statestore)
