// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

namespace csis::test {

using TestMain = int (*)(int argc, char **argv);

/// Adds the test in the source file `path` to a program that holds several tests.
bool registerTest(const char *path, TestMain main);

} // namespace csis::test

/// Starts the definition of a test's entry point: main(), or a registered function if tests are grouped.
#ifdef CSIS_TEST_GROUP
#define CSIS_TEST_ENTRY                                                                                      \
    static int testMain(int argc, char **argv);                                                              \
    [[maybe_unused]] static const bool testRegistered = csis::test::registerTest(__FILE__, testMain);        \
    static int testMain(int argc, char **argv)
#else
#define CSIS_TEST_ENTRY int main(int argc, char **argv)
#endif
