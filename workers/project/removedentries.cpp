// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "workers/project/removedentries.h"

#include "core/aws/removalrecords.h"
#include "core/base/names.h"
#include "core/config/projectedit.h"
#include "workers/files/atomic.h"
#include "workers/runs/runfolder.h"

#include <QDir>

using namespace Qt::StringLiterals;

namespace csis::runs {
namespace {

QString removedEntriesFolder(const LoadedTree &tree)
{
    return tree.configuration->root + u"/.csis/removed"_s;
}

} // namespace

QString removedEntryFile(const LoadedTree &tree, const model::ItemRef &item)
{
    return u"%1/%2-%3.txt"_s.arg(removedEntriesFolder(tree), superSafeName(item.name),
                                 superSafeName(aws::resourceId(tree.meta, item)));
}

bool hasRemovedEntry(const LoadedTree &tree, const QString &name)
{
    return !QDir(removedEntriesFolder(tree)).entryList({superSafeName(name) + u"-*.txt"_s}).isEmpty();
}

Result<void> keepRemovedEntry(const LoadedTree &tree, const model::ItemRef &item)
{
    const model::Item *entry = tree.configuration->item(item);
    if (!entry)
        return {};
    config::ProjectEdit edit(tree.loaded(), tree.texts);
    return makePrivateFolder(tree.configuration->root).and_then([&](const QString &) {
        return files::replaceFile(removedEntryFile(tree, item), edit.lines(edit.entry(item)).toUtf8());
    });
}

} // namespace csis::runs
