// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/removedentries.h"

#include "core/aws/removalrecords.h"
#include "core/base/names.h"
#include "core/config/projectedit.h"
#include "workers/files/atomic.h"

using namespace Qt::StringLiterals;

namespace csis::runs {

QString removedEntryFile(const LoadedTree &tree, const model::ItemRef &item)
{
    return u"%1/.csis/removed/%2-%3.txt"_s.arg(tree.configuration->root, superSafeName(item.name),
                                               superSafeName(aws::resourceId(tree.meta, item)));
}

Result<void> keepRemovedEntry(const LoadedTree &tree, const model::ItemRef &item)
{
    const model::Item *entry = tree.configuration->item(item);
    if (!entry)
        return {};
    config::ProjectEdit edit(tree.loaded(), tree.texts);
    return files::replaceFile(removedEntryFile(tree, item), edit.lines(edit.entry(item)).toUtf8());
}

} // namespace csis::runs
