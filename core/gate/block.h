// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/message.h"
#include "core/gate/plan.h"
#include "core/model/item.h"

#include <QMap>

namespace csis::gate {

using csis::Remedy;

/// One reason why a plan may not be applied, or why a run must not go ahead. Its ID is that of the rule.
struct Block : Message
{
    QList<model::ItemRef> items; ///< if it is known before the plan; no destroy is allowed for these
    QString address;             ///< of a planned change; empty if the block concerns the whole plan

    Block() = default;
    Block(const QString &rule, const QString &text, const Advice &help = {},
          const QList<model::ItemRef> &blocked = {}, QString change = {})
        : Message{rule, text, help}, items(blocked), address(std::move(change))
    {
    }

    friend bool operator==(const Block &, const Block &) = default;
};

/// A block whose advice says it all.
Block advisedBlock(const QString &rule, const Advice &advice, const QList<model::ItemRef> &items = {},
                   const QString &address = {});
/// A destroy that nothing requested.
Block destroyBlock(const Change &change, const QString &message);
/// A block that `--allow-change ADDRESS=allowRule` lifts.
Block allowableBlock(const QString &rule, const QString &message, const QString &address,
                     const QString &allowRule);
/// A detach without an unmount receipt. `pair` is "instance:storage".
Block unmountBlock(const QString &pair, const QString &message);

QStringList messagesOf(const QList<Block> &blocks);

} // namespace csis::gate
