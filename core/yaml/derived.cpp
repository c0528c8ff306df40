// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/yaml/derived.h"

#include "core/yaml/nodedata.h"

namespace csis::yaml {
namespace {

std::shared_ptr<Node::Data> derivedData(const Node &written, NodeKind kind)
{
    const bool hasMarks = written.data() && written.data()->marks;
    auto marks = std::make_shared<NodeMarks>(hasMarks ? *written.data()->marks : NodeMarks());
    marks->written = writtenForm(written);
    auto data = std::make_shared<Node::Data>();
    data->kind = kind;
    data->style = kind == written.kind() ? written.style() : Style::Flow;
    data->range = written.range();
    data->marks = std::move(marks);
    return data;
}

} // namespace

Node derivedScalar(const Node &written, const QString &text, Style style)
{
    const auto data = derivedData(written, NodeKind::Scalar);
    data->style = style;
    data->text = text;
    return Node(data);
}

Node derivedList(const Node &written, const QList<Node> &items)
{
    const auto data = derivedData(written, NodeKind::Sequence);
    data->items = items;
    return Node(data);
}

Node derivedMapping(const Node &written, const QList<Entry> &entries)
{
    const auto data = derivedData(written, NodeKind::Mapping);
    data->entries = entries;
    return Node(data);
}

Node derivedMapping(const Node &written, const QString &key, const Node &value)
{
    return derivedMapping(written, {Entry{derivedScalar(written, key), value}});
}

bool isDerived(const Node &node)
{
    return node.identity() != node.data();
}

Node writtenForm(const Node &node)
{
    return isDerived(node) ? node.data()->marks->written : node;
}

} // namespace csis::yaml
