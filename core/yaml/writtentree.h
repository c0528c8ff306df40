// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/edits.h"

#include <optional>
#include <QHash>

namespace csis::yaml {

/// Replaces each `*` and `<<` with characters that mean nothing in YAML. The result reads as it is written:
/// an alias is a word, and a merge key is an ordinary key. Lines and columns stay the same; offsets do not.
QByteArray maskAliases(QByteArray bytes);
QByteArray unmaskAliases(QByteArray bytes);
/// False if the text certainly has neither an alias nor a merge key.
bool mayHaveAliases(QByteArrayView bytes);

/// A document with its aliases masked, which knows what each alias refers to. All its paths lead through the
/// text, where a merge key is a step like any other.
class WrittenTree
{
public:
    struct Alias
    {
        Path path;
        Path anchor;
        std::optional<Path> mergedInto; ///< the mapping, if the alias is a value of its `<<`
    };

    explicit WrittenTree(const Source &source);

    const Source &source() const { return m_source; }
    const Node &root() const { return m_root; }
    /// In the order of the text.
    const QList<Alias> &aliases() const { return m_aliases; }
    const QList<Path> &anchors() const { return m_anchors; }

    static QString mergeKey();
    /// Whether a mapping would have the key through `<<` if it did not write it.
    bool inherits(const Path &mapping, const QString &key) const;
    /// Where the key or entry at a path of the resolved document is written. An absent key belongs to the
    /// mapping that the others merge.
    Path placeOf(const Path &resolved) const;
    /// The anchor's place if `path` is an alias, and otherwise `path`.
    Path follow(const Path &path) const;

private:
    void collect(const Node &node, Path &path, QHash<QString, Path> &byName);
    QList<Path> mergedMappings(const Path &mapping) const;
    std::optional<Path> holderOf(const Path &mapping, const QString &key) const;

    Source m_source;
    Node m_root;
    QList<Alias> m_aliases;
    QList<Path> m_anchors;
};

} // namespace csis::yaml
