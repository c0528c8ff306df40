// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/testgroup.h"

#include <cstdio>
#include <map>
#include <string>

namespace {

std::map<std::string, csis::test::TestMain> &registeredTests()
{
    static std::map<std::string, csis::test::TestMain> tests;
    return tests;
}

} // namespace

bool csis::test::registerTest(const char *path, TestMain main)
{
    const std::string file(path);
    return registeredTests().emplace(file.substr(file.rfind('/') + 1), main).second;
}

int main(int argc, char **argv)
{
    // NAME becomes the application name, which keeps the settings of parallel tests apart.
    if (argc >= 3 && registeredTests().contains(argv[1]))
        return registeredTests().at(argv[1])(argc - 2, argv + 2);
    std::fprintf(stderr, "usage: %s FILE NAME [Qt Test arguments]\nFILE is one of:\n", argv[0]);
    for (const auto &test : registeredTests())
        std::fprintf(stderr, "  %s\n", test.first.c_str());
    return 2;
}
