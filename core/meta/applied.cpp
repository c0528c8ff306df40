// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/meta/applied.h"
#include "core/meta/decodedfiles.h"
#include "core/meta/fields.h"

using namespace Qt::StringLiterals;

namespace csis::meta {

AppliedRoots appliedRoots(const MetaState &meta)
{
    const yaml::Record source = meta.files.value(QString(file::applied));
    return meta.decoded && meta.decoded->applied.source == source ? meta.decoded->applied.value : decode<AppliedRoots>(source[u"roots"_s]);
}

QByteArray encodeApplied(const AppliedRoots &roots, const yaml::Record &before)
{
    AppliedRoots stored = roots;
    for (AppliedRoot &root : stored) {
        if (root.isProjectFromTags)
            root.project.clear();
    }
    yaml::Record record = before;
    record.set(u"roots"_s, encode(stored));
    return yaml::writeRecord(record);
}

} // namespace csis::meta
