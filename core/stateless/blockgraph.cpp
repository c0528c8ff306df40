// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/blockgraph.h"

#include "core/stateless/blocks.h"
#include "core/stateless/originalvalues.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::stateless {

namespace {

// Everything in a module waits for the `count`, `for_each` and `depends_on` of its call.
QString callOf(const QString &prefix)
{
    return prefix + u"(call)"_s;
}

// A reference to a whole module is named by the module's prefix.
QString targetOf(const hcl::Syntax &file, hcl::NodeId traversal)
{
    using enum hcl::NodeKind;
    QStringList names;
    for (const hcl::NodeId step : file.children(traversal)) {
        const hcl::NodeId index = file.child(step, 0);
        if (file.node(step).kind == Variable)
            names.append(QString::fromUtf8(file.textOf(step)));
        else if (file.node(step).kind == GetAttr)
            names.append(QString::fromUtf8(file.nameOf(step)));
        else if (names.isEmpty() || !index ||
                 (file.node(index).kind != String && file.node(index).kind != Number))
            break;
    }
    const QString root = names.value(0);
    if (root == "module"_L1)
        return names.size() > 2 ? u"module.%1.output.%2"_s.arg(names[1], names[2])
                                : u"module.%1."_s.arg(names.value(1));
    return names.mid(0, root == "data"_L1 || root == "ephemeral"_L1 ? 3 : 2).join(u'.');
}

void collectTargets(const QString &prefix, const hcl::Syntax &file, hcl::NodeId node, QSet<QString> &into)
{
    // An index into a function's result names nothing. The bare prefix would mean the whole module.
    if (const QString target =
            file.node(node).kind == hcl::NodeKind::Traversal ? targetOf(file, node) : QString();
        !target.isEmpty())
        into.insert(prefix + target);
    for (const hcl::NodeId child : file.children(node))
        collectTargets(prefix, file, child, into);
}

} // namespace

BlockGraph::BlockGraph(const ModuleFiles &modules)
{
    for (const auto &[prefix, files] : modules.asKeyValueRange()) {
        for (const hcl::Syntax &file : files) {
            for (const Block &block : blocksIn(file, file.root()))
                addBlock(prefix, file, block.node);
        }
    }
    m_createdFirst += reachable(m_createdFirst.values(), true);
}

void BlockGraph::addBlock(const QString &prefix, const hcl::Syntax &file, hcl::NodeId node)
{
    const Block block = blockOf(file, node);
    const QString labels = block.labels.join(u'.');
    const QString name =
        prefix + (block.type == "resource" ? QString() : QString::fromUtf8(block.type + '.')) + labels;
    if (block.type == "resource" || block.type == "data")
        addResource(name, file, block.body);
    if (m_blocks.contains(name) || block.type == "ephemeral" || (block.type == "output" && !prefix.isEmpty()))
        addValue(name, prefix, file, block.body);
    if (block.type == "module") {
        m_references[prefix].insert(name + u'.');
        m_references[callOf(name + u'.')].insert(callOf(prefix));
    }
    for (const hcl::NodeId item : file.children(block.body)) {
        const QString argument = QString::fromUtf8(file.nameOf(item));
        const bool isOfCall =
            argument == "count"_L1 || argument == "for_each"_L1 || argument == "depends_on"_L1;
        if (block.type == "locals")
            addValue(prefix + u"local."_s + argument, prefix, file, item);
        else if (block.type == "module")
            addValue(isOfCall ? callOf(name + u'.') : QString(name + u".var."_s + argument), prefix, file,
                     item);
    }
}

void BlockGraph::addResource(const QString &name, const hcl::Syntax &file, hcl::NodeId body)
{
    m_blocks.insert(name);
    for (const Block &nested : blocksIn(file, body)) {
        const auto is = [&](const char *argument, const char *word) {
            const hcl::NodeId value = argumentOf(file, nested.body, argument);
            return value && (file.textOf(value) == word || file.literalOf(value) == QByteArray(word));
        };
        if (nested.type == "lifecycle" && is("create_before_destroy", "true"))
            m_createdFirst.insert(name);
        else if (nested.type == "provisioner" && nested.labels.contains("local-exec"_L1))
            m_commands.insert({name, is("when", "destroy")});
    }
}

void BlockGraph::addValue(const QString &name, const QString &prefix, const hcl::Syntax &file,
                          hcl::NodeId node)
{
    m_references[prefix].insert(name);
    m_references[name].insert(callOf(prefix));
    collectTargets(prefix, file, node, m_references[name]);
    if (namesOriginalPath(file, node))
        m_originalPaths.insert(name);
}

QSet<QString> BlockGraph::reachable(QStringList from, bool passesBlocks) const
{
    QSet<QString> found;
    while (!from.isEmpty()) {
        const QSet<QString> targets = m_references.value(from.takeLast());
        for (const QString &target : targets) {
            // A whole module leads to all of its values, whether or not they are used.
            if (found.contains(target) || (!passesBlocks && (contains(target) || target.endsWith(u'.'))))
                continue;
            found.insert(target);
            from.append(target);
        }
    }
    return found;
}

QStringList BlockGraph::dependenciesOf(const QString &block) const
{
    QStringList blocks = (reachable({block}, true) & m_blocks).values();
    blocks.removeAll(block);
    blocks.sort();
    return blocks;
}

bool BlockGraph::runsCommand(const QString &block, bool atDestroy) const
{
    return m_commands.contains({block, atDestroy});
}

bool BlockGraph::usesOriginalPath(const QString &block) const
{
    return m_originalPaths.contains(block) || reachable({block}, false).intersects(m_originalPaths);
}

} // namespace csis::stateless
