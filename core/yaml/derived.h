// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/yaml/node.h"

// A derived node is what a written node means, such as 1024 for `1 TB`. It has the range and the identity of
// the written node, so it is located in the same file, also in an overlay, and is encrypted if that one is.
namespace csis::yaml {

Node derivedScalar(const Node &written, const QString &text, Style style = Style::Plain);
Node derivedList(const Node &written, const QList<Node> &items);
Node derivedMapping(const Node &written, const QList<Entry> &entries);
/// A mapping with one key.
Node derivedMapping(const Node &written, const QString &key, const Node &value);

bool isDerived(const Node &node);
/// The node that `node` is derived from, or else `node` itself.
Node writtenForm(const Node &node);

} // namespace csis::yaml
