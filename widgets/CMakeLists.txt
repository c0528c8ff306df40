# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Views. They get models and send intents; no file, process or network access of their own.
csis_room(widgets look USES csis_core_base Qt6::Widgets Qt6::Svg)
csis_room(widgets stateserver USES csis_widgets_look csis_core_statestore)
csis_room(widgets editor USES csis_widgets_look csis_core_schema csis_core_secrets KF6::SyntaxHighlighting)
csis_room(widgets forms USES csis_widgets_look csis_core_rules csis_core_secrets)
csis_room(widgets outline USES csis_widgets_look csis_core_config)
csis_room(widgets problems USES csis_widgets_look csis_core_base)
csis_room(widgets preview USES csis_widgets_editor csis_core_lifecycle)
csis_room(widgets log USES csis_widgets_look)
csis_room(widgets run USES csis_widgets_log csis_core_lifecycle csis_core_desk csis_core_runreview)
csis_room(widgets stateless USES csis_widgets_run csis_core_stateless)
csis_room(widgets map USES csis_widgets_look csis_core_desk)
csis_room(widgets settings USES csis_widgets_look csis_core_desk)
csis_room(widgets effect USES csis_widgets_look csis_core_desk csis_core_runreview csis_core_cost)
csis_room(widgets workspace USES csis_widgets_effect csis_widgets_forms csis_widgets_outline csis_widgets_preview csis_widgets_run
  csis_core_overview)
csis_room(widgets operations USES csis_widgets_workspace csis_core_operations csis_core_people)
csis_room(widgets editpage USES csis_widgets_operations csis_widgets_problems)
csis_room(widgets mappage USES csis_widgets_operations csis_widgets_map)
csis_room(widgets runspage USES csis_widgets_operations)
csis_room(widgets statepage USES csis_widgets_operations)
csis_room(widgets overview USES csis_widgets_mappage csis_widgets_statepage)
csis_room(widgets welcome USES csis_widgets_look csis_core_live)
csis_room(widgets shell USES csis_widgets_editpage csis_widgets_overview csis_widgets_runspage
  csis_widgets_welcome csis_widgets_settings)
