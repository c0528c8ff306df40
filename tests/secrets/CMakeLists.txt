# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test(secrets_markers SOURCES tst_markers.cpp USES csis_core_secrets)
csis_test(age SOURCES tst_age.cpp USES csis_core_secrets)
csis_test(age_vectors SOURCES tst_agevectors.cpp USES csis_core_secrets)
csis_test(age_program SOURCES tst_ageprogram.cpp USES csis_core_secrets)
csis_test(secrets_opener SOURCES tst_opener.cpp USES csis_core_secrets)
csis_test(secrets_inplace SOURCES tst_inplace.cpp USES csis_core_secrets)
csis_test(secrets_publicsafe SOURCES tst_publicsafe.cpp USES csis_core_secrets)
