// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#include "core/gate/block.h"
#include "core/base/placeholders.h"

using namespace Qt::StringLiterals;

namespace csis::gate {

Block advisedBlock(const QString &rule, const Advice &advice, const QList<model::ItemRef> &items,
                   const QString &address)
{
    return {rule, offering(advice), advice, items, address};
}

Block destroyBlock(const Change &change, const QString &message)
{
    static const QList<Remedy> replace{{Remedy::Kind::ReplaceInstance}};
    static const QList<Remedy> edit{{Remedy::Kind::EditItem}};
    Block block{u"destroy"_s, message, {}, {}, change.address};
    if (change.address.startsWith("module.instance_"_L1))
        block.advice.remedies = change.type == "aws_instance"_L1 && change.replaces() ? replace : edit;
    else if (change.address.startsWith("module.storage_"_L1))
        block.advice.remedies = edit;
    return block;
}

Block allowableBlock(const QString &rule, const QString &message, const QString &address,
                     const QString &allowRule)
{
    const Remedy allow{Remedy::Kind::AllowChange, {u"--allow-change"_s, address + u'=' + allowRule}};
    Block block{rule, message, {{}, {allow}}, {}, address};
    block.arguments = {{u"allow"_s, allowRule}};
    return block;
}

Block unmountBlock(const QString &pair, const QString &message)
{
    Block block{u"unmount-receipt"_s, message, {{}, {{Remedy::Kind::ConfirmUnmount}}}};
    block.arguments = {{u"instance"_s, pair.section(u':', 0, 0)}, {u"storage"_s, pair.section(u':', 1)}};
    return block;
}

QStringList messagesOf(const QList<Block> &blocks)
{
    QStringList messages;
    for (const Block &block : blocks)
        messages.append(block.message);
    return messages;
}

} // namespace csis::gate
