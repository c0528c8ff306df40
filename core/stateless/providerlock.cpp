// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/stateless/providerlock.h"

#include "core/hcl/syntax.h"
#include "core/stateless/blocks.h"

#include <algorithm>
#include <ranges>

namespace csis::stateless {

QByteArray withNewProviders(const QByteArray &original, const QByteArray &copy)
{
    const hcl::Syntax before = hcl::parse({}, original);
    const hcl::Syntax after = hcl::parse({}, copy);
    const QList<Block> pinned = blocksIn(before, before.root(), "provider");
    QByteArray text = original;
    for (const Block &block : blocksIn(after, after.root(), "provider")) {
        if (std::ranges::contains(pinned, block.labels, &Block::labels))
            continue;
        text +=
            (text.isEmpty() ? "provider \"" : "\nprovider \"") + block.labels.value(0).toUtf8() + "\" {\n";
        for (const hcl::NodeId argument : after.children(block.body)) {
            // A cache or a mirror gives only the checksum of its own build, which would lock out other
            // computers.
            if (after.nameOf(argument) != "hashes" || after.textOf(argument).contains("\"zh:"))
                text += "  " + after.textOf(argument).trimmed().toByteArray() + '\n';
        }
        text += "}\n";
    }
    return text;
}

QByteArray withoutUpgradedProviders(const QByteArray &original, const QByteArray &copy)
{
    const hcl::Syntax before = hcl::parse({}, original);
    const hcl::Syntax after = hcl::parse({}, copy);
    const auto versionIn = [](const hcl::Syntax &file, const Block &block) {
        const hcl::NodeId version = argumentOf(file, block.body, "version");
        return version ? file.literalOf(version) : std::nullopt;
    };
    const QList<Block> pinned = blocksIn(before, before.root(), "provider");
    const QList<Block> chosen = blocksIn(after, after.root(), "provider");
    QByteArray text = original;
    for (const Block &block : pinned | std::views::reverse) {
        const auto upgraded = std::ranges::find(chosen, block.labels, &Block::labels);
        if (upgraded == chosen.end() || versionIn(after, *upgraded) == versionIn(before, block))
            continue;
        const hcl::Node &node = before.node(block.node);
        text.remove(node.begin, node.end - node.begin);
        while (text.mid(node.begin, 1) == "\n")
            text.remove(node.begin, 1);
    }
    while (text != original && text.endsWith("\n\n"))
        text.chop(1);
    return text;
}

} // namespace csis::stateless
