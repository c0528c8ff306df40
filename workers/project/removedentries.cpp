// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/removedentries.h"

#include "core/aws/removalrecords.h"
#include "core/base/names.h"
#include "core/config/filedraft.h"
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
    const config::FileDraft file(entry->file, tree.texts.value(entry->file));
    const Result<QString> lines =
        yaml::itemLines(file.source, file.root(), config::entryPath(file.root(), item));
    return files::replaceFile(removedEntryFile(tree, item), lines.value_or(QString()).toUtf8());
}

} // namespace csis::runs
