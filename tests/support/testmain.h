// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "tests/support/testgroup.h"

#include <QObject>
#include <QString>
#include <QTest>

// Qt gives up after five seconds, which an unoptimized build can need on a busy computer.
#undef QTRY_VERIFY
#undef QTRY_VERIFY2
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT(condition, 20'000)
#define QTRY_VERIFY2(condition, message) QTRY_VERIFY2_WITH_TIMEOUT(condition, message, 20'000)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT(actual, expected, 20'000)

namespace csis::test {

/// Exit code of a test program that did not run because something optional is absent.
inline constexpr int skipCode = 77;

/// Runs the test object. A warning that no test announced (QTest::ignoreMessage) fails the run. A run in which
/// every test function was skipped ends with skipCode, never green.
int run(QObject &test, int argc, char **argv);

/// See CHECK_TEXT.
void checkText(bool holds, const char *condition, const char *details, const char *file, int line);

/// The source folder and the build folder of this test run.
QString sourceDir();
QString buildDir();

/// The value of an environment variable, empty when unset.
QString environment(const char *name);

/// The tofu or terraform to test with: CSIS_TOFU, else tofu, else terraform from PATH; empty when there is none.
QString tool();

} // namespace csis::test

/// For the wording in a scenario, which goes on after a failure. The test fails at its end.
#define CHECK_TEXT(condition, details) csis::test::checkText(condition, #condition, details, __FILE__, __LINE__)

/// main() of a test that needs no window.
#define CSIS_TEST_MAIN(Class)                                                                                \
    CSIS_TEST_ENTRY                                                                                          \
    {                                                                                                        \
        QCoreApplication app(argc, argv);                                                                    \
        Class test;                                                                                          \
        return csis::test::run(test, argc, argv);                                                            \
    }
/// main() of a test that shows widgets (include QApplication).
#define CSIS_WIDGET_TEST_MAIN(Class)                                                                         \
    CSIS_TEST_ENTRY                                                                                          \
    {                                                                                                        \
        QApplication app(argc, argv);                                                                        \
        Class test;                                                                                          \
        return csis::test::run(test, argc, argv);                                                            \
    }
