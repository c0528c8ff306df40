// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/edits.h"

namespace csis::config {

/// Applies a series of minimal edits to one YAML file. After the first failure it ignores further edits.
/// Paths are dotted, with numbers as list indexes: `runtime_builders.0.region`.
class FileEditor
{
public:
    FileEditor(const QString &name, const QByteArray &bytes);

    yaml::Node at(const QString &path) const;
    void set(const QString &path, const QString &text);
    /// Adds a key that is absent, with block YAML as its value.
    void add(const QString &path, const QString &lines);
    /// Adds a top-level key directly below the top-level key `previous`.
    void addAfter(const QString &previous, const QString &key, const QString &text);
    void remove(const QString &path);
    /// Replaces the entries of a list, creating the key if needed. Each entry is block YAML.
    void setList(const QString &path, const QStringList &entries);

    Result<QByteArray> result() const;

private:
    void apply(const Result<QList<TextEdit>> &edits);

    yaml::Source m_source;
    yaml::Node m_root;
    Result<void> m_status;
};

} // namespace csis::config
