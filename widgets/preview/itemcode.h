// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "widgets/preview/comparison.h"

// Finds the HCL of an item among the generated files.
namespace csis::preview {

/// Lines of a file, counted from zero. `last` is included.
struct LineRange
{
    int first = -1;
    int last = -1;

    bool isEmpty() const { return first < 0; }
    bool contains(int line) const { return first <= line && line <= last; }
    bool operator==(const LineRange &) const = default;
};

/// Lines that can be shown as one.
struct Fold
{
    QString id; ///< stays the same while the file is edited
    LineRange lines;
    QString start; ///< the part of the first line that stays visible
    QString summary;

    bool operator==(const Fold &) const = default;
};

/// The parts of a module call or a launch script that nobody reads: what every project has, SSH keys, and the
/// tags that list user IDs.
QList<Fold> boilerplateIn(const PreviewFile &file);
bool isLaunchScript(const QString &path);

/// The file with the module call of an instance or a storage, or the launch script for `userdata`. For other
/// items, it is a file that `key` or else the item affects, and `shown` if that is one. Null if there is
/// none.
const PreviewFile *fileOfItem(const Comparison &files, const model::Item &item, const QString &key,
                              const QString &shown);

/// The first line of the item's module call. Empty if the file does not have it.
LineRange moduleCallIn(const PreviewFile &file, const model::ItemRef &item);

/// The lines that come from a key, which may be dotted, or from any key if it is empty. Of a long argument,
/// these are only the lines that have one of `words`, if there are any.
LineRange linesOfKey(const PreviewFile &file, const model::ItemRef &item, const QString &key,
                     const QStringList &words);

} // namespace csis::preview
