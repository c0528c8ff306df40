# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
csis_test_library(csis_tests_synthetic OPTIMIZED SOURCES synthetic.cpp)
add_executable(maketree maketree.cpp)
target_link_libraries(maketree PRIVATE csis_flags csis_tests_synthetic Qt6::Core)
