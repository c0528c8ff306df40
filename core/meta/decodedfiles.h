// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/meta/applied.h"
#include "core/meta/resources.h"

#include <QHash>

namespace csis::meta {

/// resources.yaml and applied.yaml, decoded when they were read. Both decide deletions, so a value is used
/// only while the record that it came from is unchanged. Comparing records that share their data takes no
/// time.
struct DecodedFiles
{
    template<class Value> struct Entry
    {
        yaml::Record source;
        Value value;
    };

    explicit DecodedFiles(const MetaState &meta);

    QHash<QString, QHash<QString, Entry<ResourceRecord>>> resources; ///< by kind and name
    Entry<AppliedRoots> applied;
};

} // namespace csis::meta
