// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emission.h"
#include "widgets/preview/coderows.h"

#include <optional>

namespace csis::preview {

/// All files of a root module as one listing, each under a line with its name.
struct RootListing
{
    struct Part
    {
        lifecycle::EmittedFile file;
        int firstLine = 0; ///< of the file's own text
    };

    Listing listing;
    QList<Part> parts;
    int changedFiles = 0;

    /// The item and the key that a line comes from. The item is empty if there is none.
    std::pair<model::ItemRef, QString> sourceOf(int line) const;
};

/// `earlier` has the files to compare with, by their paths in `folder`. If some differ, the others are
/// folded. Otherwise the first HCL files are open.
RootListing rootListing(const QString &folder, const QList<lifecycle::EmittedFile> &files,
                        const std::optional<QMap<QString, QByteArray>> &earlier);

} // namespace csis::preview
