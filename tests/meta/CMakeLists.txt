# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(meta_records SOURCES tst_records.cpp USES csis_core_meta)
csis_test(meta_released_formats SOURCES tst_releasedformats.cpp USES csis_core_meta)
csis_test(meta_shapes SOURCES tst_shapes.cpp USES csis_core_meta
  BENCH manyFaultsCostNoMoreThanTheirNumber)
