# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(editor_document WIDGETS SOURCES tst_document.cpp USES csis_widgets_editor)
csis_test(editor_view WIDGETS SOURCES tst_view.cpp USES csis_widgets_editor)
csis_test(editor_viewlook WIDGETS SOURCES tst_viewlook.cpp USES csis_widgets_editor)
csis_test(editor_secrets WIDGETS SOURCES tst_secrets.cpp USES csis_widgets_editor)
csis_test(editor_wrapping WIDGETS SOURCES tst_wrapping.cpp USES csis_widgets_editor)
csis_test(editor_bench STANDALONE WIDGETS OPTIMIZED SOURCES bench_editor.cpp USES csis_widgets_editor LABELS bench)
csis_test(editor_undo_property WIDGETS SOURCES tst_undoproperty.cpp USES csis_widgets_editor csis_test_edits)
