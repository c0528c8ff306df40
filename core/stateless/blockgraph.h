// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/stateless/origins.h"

#include <QSet>

namespace csis::stateless {

/// The references between the blocks of a configuration. A plan does not describe them, and only a state
/// would remember them for a removed instance. Blocks are named like Address::declaration().
class BlockGraph
{
public:
    BlockGraph() = default;
    explicit BlockGraph(const ModuleFiles &modules);

    /// True for a resource or data source that has a block, even one without instances.
    bool contains(const QString &block) const { return m_blocks.contains(block); }
    /// The resources and data sources that a block depends on, directly or not, in alphabetical order.
    QStringList dependenciesOf(const QString &block) const;
    /// As in OpenTofu, `create_before_destroy` also applies to everything that its block depends on.
    bool createsBeforeDestroy(const QString &block) const { return m_createdFirst.contains(block); }
    /// True if the block has a `local-exec` provisioner that runs at its creation, or at its destruction.
    bool runsCommand(const QString &block, bool atDestroy) const;
    /// True if an argument may name a file in the user's directory instead of the working copy.
    bool usesOriginalPath(const QString &block) const;
    bool usesOriginalPaths() const { return !m_originalPaths.isEmpty(); }

private:
    void addBlock(const QString &prefix, const hcl::Syntax &file, hcl::NodeId node);
    void addResource(const QString &name, const hcl::Syntax &file, hcl::NodeId body);
    void addValue(const QString &name, const QString &prefix, const hcl::Syntax &file, hcl::NodeId node);
    QSet<QString> reachable(QStringList from, bool passesBlocks) const;

    /// Also has the variables, locals, outputs and module calls that references pass through.
    QHash<QString, QSet<QString>> m_references;
    QSet<QString> m_blocks;
    QSet<QString> m_createdFirst;
    QSet<std::pair<QString, bool>> m_commands;
    QSet<QString> m_originalPaths;
};

} // namespace csis::stateless
