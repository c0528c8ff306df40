// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/remedy.h"
#include "core/gate/plan.h"

#include <QMap>

namespace csis::gate {

using csis::Remedy;

/// One reason why a plan may not be applied. `message` is only for display.
struct Block
{
    QString rule;
    QString message;
    QString address = {}; ///< empty if the block concerns the whole plan
    QMap<QString, QString> arguments = {};
    QList<Remedy> remedies = {};
    QString sentence = {}; ///< see Advice

    friend bool operator==(const Block &, const Block &) = default;
};

/// A destroy that nothing requested.
Block destroyBlock(const Change &change, const QString &message);
/// A block that `--allow-change ADDRESS=allowRule` lifts.
Block allowableBlock(const QString &rule, const QString &message, const QString &address,
                     const QString &allowRule);
/// A detach without an unmount receipt. `pair` is "instance:storage".
Block unmountBlock(const QString &pair, const QString &message);

QStringList messagesOf(const QList<Block> &blocks);

} // namespace csis::gate
