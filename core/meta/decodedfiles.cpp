// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/decodedfiles.h"

#include "core/meta/upgrade.h"

using namespace Qt::StringLiterals;

namespace csis::meta {

DecodedFiles::DecodedFiles(const MetaState &meta)
    : applied{meta.files.value(file::applied), appliedRoots(meta)}
{
    const Resources all(meta);
    for (const QString &kind : {u"storages"_s, u"instances"_s}) {
        for (const auto &[name, source] : all.record()[kind].map())
            resources[kind].insert(name, {source, all.find(kind, name)});
    }
    upgrade(*this, meta);
}

} // namespace csis::meta
