// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/edits.h"

namespace csis::config {

/// Collects successive edits of a file, and presents them as one.
struct FileDraft
{
    yaml::Source source;
    QByteArray before;

    FileDraft(const QString &file, const QByteArray &bytes) : source{file, bytes}, before(bytes) {}
    yaml::Node root() const { return yaml::read(source).root; }
    Result<void> take(const Result<QList<TextEdit>> &edits);
    FileEdit edit() const;
};

} // namespace csis::config
