# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(config_loader SOURCES tst_loader.cpp trees.h trees.cpp USES csis_core_config)
csis_test(config_mentions SOURCES tst_mentions.cpp trees.h trees.cpp USES csis_core_config)
csis_test(config_encrypted SOURCES tst_encrypted.cpp loading.h trees.h trees.cpp USES csis_core_config)
csis_test(config_encrypted_numbers SOURCES tst_encryptednumbers.cpp loading.h trees.h trees.cpp USES csis_core_config)
csis_test(config_reference SOURCES tst_reference.cpp trees.h trees.cpp USES csis_core_config)
csis_test(config_templates SOURCES tst_templates.cpp templatetrees.h templatetrees.cpp trees.h trees.cpp USES csis_core_config)
csis_test(config_template_faults STANDALONE SOURCES tst_template_faults.cpp templatetrees.h templatetrees.cpp trees.h trees.cpp
  USES csis_core_config BENCH growth)
csis_test(config_template_stages SOURCES tst_template_stages.cpp templatetrees.h templatetrees.cpp trees.h trees.cpp
  USES csis_core_config)
csis_test(config_template_help SOURCES tst_template_help.cpp templatetrees.h templatetrees.cpp trees.h trees.cpp USES csis_core_config)
csis_test(config_templates_jinja SOURCES tst_templates_jinja.cpp USES csis_core_template)
csis_test(config_templates_jinja_record PYTHON jinja/record.py --check)
csis_test(config_text_merge SOURCES tst_textmerge.cpp USES csis_core_config)
