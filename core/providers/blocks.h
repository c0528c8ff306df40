// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/hcl/syntax.h"

namespace csis::providers {

/// A block of an HCL file, or the file itself. The syntax tree must outlive it.
class Block
{
public:
    explicit Block(const hcl::Syntax &file) : m_file(&file) {}

    const hcl::Syntax &file() const { return *m_file; }
    QByteArrayView type() const { return m_file->nameOf(m_node); }
    /// The first label; empty if there is none.
    QByteArray label() const;

    /// The blocks directly inside this one: those of one type, or all.
    QList<Block> blocks(QByteArrayView type = {}) const;
    /// The names of the arguments.
    QList<QByteArrayView> arguments() const;
    /// The expression of an argument; hcl::noNode if it is not set.
    hcl::NodeId argument(QByteArrayView name) const;
    /// The value of an argument: empty if it is not set, and nothing if it is not a string literal.
    std::optional<QByteArray> text(QByteArrayView name) const;

private:
    Block(const hcl::Syntax &file, hcl::NodeId node);

    const hcl::Syntax *m_file;
    hcl::NodeId m_node = hcl::noNode;
    hcl::NodeId m_body = hcl::noNode;
};

} // namespace csis::providers
