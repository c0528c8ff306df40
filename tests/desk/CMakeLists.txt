# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(desk_values SOURCES tst_values.cpp USES csis_core_desk csis_core_gate)
csis_test(desk_computer SOURCES tst_computer.cpp USES csis_workers_desk)
csis_test(desk_git_sharing SOURCES tst_gitsharing.cpp USES csis_workers_desk LABELS slow)
