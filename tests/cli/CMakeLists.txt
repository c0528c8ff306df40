# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(cli SOURCES tst_cli.cpp NEEDS cs-image-system LABELS slow)
csis_test(cli_bad_trees SOURCES tst_badtrees.cpp NEEDS cs-image-system LABELS slow)
csis_test(cli_locked SOURCES tst_locked.cpp NEEDS cs-image-system testprocess)
csis_test(cli_run_options SOURCES tst_runoptions.cpp NEEDS cs-image-system)
csis_test(cli_secrets SOURCES tst_secrets.cpp NEEDS cs-image-system LABELS slow)
csis_test(cli_reference SOURCES tst_reference.cpp NEEDS cs-image-system LABELS slow)
csis_test(cli_gate SOURCES tst_gate.cpp gatefolder.h USES csis_core_base NEEDS cs-image-system)
csis_test(cli_gate_record SOURCES tst_gaterecord.cpp gatefolder.h USES csis_core_base NEEDS cs-image-system)
csis_test(cli_gate_plans SOURCES tst_gateplans.cpp gatefolder.h USES csis_core_base NEEDS cs-image-system LABELS slow)
csis_test(cli_explain SOURCES tst_cli_explain.cpp NEEDS cs-image-system LABELS slow)
csis_test(cli_config_drift SOURCES tst_configdrift.cpp NEEDS cs-image-system)
csis_test(appendix_b SOURCES tst_appendixb.cpp NEEDS cs-image-system)
csis_test(terraform_failures STANDALONE SOURCES tst_terraformfailures.cpp ../cloud/standin.cpp NEEDS cs-image-system)

csis_test(schema_examples PYTHON check_schema.py $<TARGET_FILE:cs-image-system> ${CMAKE_SOURCE_DIR}/examples NEEDS cs-image-system)
csis_test(docs_pages PYTHON check_docs.py $<TARGET_FILE:cs-image-system> ${CMAKE_SOURCE_DIR}/docs NEEDS cs-image-system
  LABELS update)
csis_test(cli_help PYTHON test_help.py NEEDS cs-image-system)
csis_test(cli_hints PYTHON test_hints.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_habits PYTHON test_habits.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_add_users PYTHON test_add_users.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_class_lists PYTHON test_class_lists.py NEEDS cs-image-system LABELS slow ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_key_files PYTHON test_key_files.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_first_contact PYTHON test_first_contact.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_image_key PYTHON test_image_key.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_ssh_from PYTHON test_ssh_from.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_remove_users PYTHON test_remove_users.py NEEDS cs-image-system ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_usage PYTHON test_usage.py NEEDS cs-image-system)
csis_test(cli_typed_input PYTHON test_typed_input.py NEEDS cs-image-system LABELS slow
  ENVIRONMENT PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/boot)
csis_test(cli_dry_run COMMAND ${CMAKE_SOURCE_DIR}/tests/safety/story.sh test_dryrun.DryRun NEEDS cs-image-system LABELS e2e
  TIMEOUT 1500 COST 300 ENVIRONMENT PYTHONPATH=${CMAKE_CURRENT_SOURCE_DIR})
