// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/providers/blocks.h"

namespace csis::providers {

Block::Block(const hcl::Syntax &file, hcl::NodeId node) : m_file(&file), m_node(node)
{
    for (const hcl::NodeId child : file.children(node))
        m_body = child; // it follows the labels
}

QByteArray Block::label() const
{
    return m_file->literalOf(m_file->child(m_node, 0)).value_or(QByteArray());
}

QList<Block> Block::blocks(QByteArrayView type) const
{
    QList<Block> found;
    for (const hcl::NodeId item : m_file->children(m_body)) {
        if (m_file->node(item).kind == hcl::NodeKind::Block &&
            (type.isEmpty() || m_file->nameOf(item) == type))
            found.append(Block(*m_file, item));
    }
    return found;
}

QList<QByteArrayView> Block::arguments() const
{
    QList<QByteArrayView> names;
    for (const hcl::NodeId item : m_file->children(m_body)) {
        if (m_file->node(item).kind == hcl::NodeKind::Attribute)
            names.append(m_file->nameOf(item));
    }
    return names;
}

hcl::NodeId Block::argument(QByteArrayView name) const
{
    for (const hcl::NodeId item : m_file->children(m_body)) {
        if (m_file->node(item).kind == hcl::NodeKind::Attribute && m_file->nameOf(item) == name)
            return m_file->child(item, 0);
    }
    return hcl::noNode;
}

std::optional<QByteArray> Block::text(QByteArrayView name) const
{
    const hcl::NodeId value = argument(name);
    return value == hcl::noNode ? QByteArray() : m_file->literalOf(value);
}

} // namespace csis::providers
