// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/node.h"

namespace csis::aws {

struct ImageTest
{
    QString text;    ///< for people: "package jq"
    QString command; ///< succeeds if the test passes; it needs a shell without `set -e`
};

/// The tests of a `tests` or `post_bake` mapping.
QList<ImageTest> imageTests(const yaml::Node &tests);

} // namespace csis::aws
