// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/loader.h"
#include "core/meta/records.h"

namespace csis::rules {

/// Says of a line that an overlay, a builder or a template decides its value.
struct DecidedValue
{
    int line = 0;
    QString text;    ///< for the end of that line; it reveals no secret
    Location source; ///< what decides; no file for a variable of the environment
};

/// Those of the lines of `lines`, overlays first. A single-file project has only those of overlays.
QList<DecidedValue> decidedValues(const config::Loaded &loaded, const meta::MetaState &meta,
                                  const Location &lines);

} // namespace csis::rules
