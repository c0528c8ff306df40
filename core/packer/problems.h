// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/packer/series.h"

namespace csis::packer {

/// Something that prevents a bake.
struct Problem
{
    const model::Item *item = nullptr;
    yaml::Node node; ///< in `item`
    QString message;
};

/// A key that a bake does not understand is a problem too, so that no image silently lacks something.
QList<Problem> problemsOf(const config::Configuration &configuration, const Series &series,
                          const QList<Series> &all);

} // namespace csis::packer
