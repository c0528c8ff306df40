# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(preview WIDGETS SOURCES tst_preview.cpp USES csis_widgets_preview)
csis_test(preview_names WIDGETS SOURCES tst_rootreader.cpp USES csis_widgets_preview)
csis_test(preview_environment WIDGETS SOURCES tst_environment.cpp ../config/trees.h ../config/trees.cpp USES csis_widgets_preview BENCH manyUses)
