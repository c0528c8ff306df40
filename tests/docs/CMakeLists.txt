# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(docs_manual PYTHON test_manual.py NEEDS cs-image-system LABELS slow)
csis_test(docs_defaults PYTHON test_key_defaults.py NEEDS cs-image-system)
csis_test(docs_tutorial PYTHON test_tutorial.py NEEDS cs-image-system LABELS long TIMEOUT 1500)
csis_test(docs_release PYTHON test_release.py NEEDS cs-image-system cs-image-studio csis-state-server
  ENVIRONMENT CSIS_VERSION=${PROJECT_VERSION} CSIS_MAN_PAGES=${CMAKE_BINARY_DIR}/man)
