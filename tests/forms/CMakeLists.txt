# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(forms WIDGETS SOURCES tst_forms.cpp USES csis_widgets_forms)
csis_test(forms_undo_fields WIDGETS SOURCES tst_undofields.cpp
  USES csis_widgets_forms csis_widgets_editor csis_core_config csis_workers_files LABELS slow)
csis_test(forms_values_in_effect WIDGETS SOURCES tst_valuesineffect.cpp USES csis_widgets_forms csis_core_rules LABELS slow)
