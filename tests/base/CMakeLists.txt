# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(base_names SOURCES tst_names.cpp USES csis_core_base)
csis_test(base_threeway SOURCES tst_threeway.cpp USES csis_core_base)
csis_test(base_jsonnumbers SOURCES tst_jsonnumbers.cpp USES csis_core_base)
