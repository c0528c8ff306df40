// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/gate/plan.h"

#include <QMap>

namespace csis::gate {

/// One way to resolve a block.
struct Remedy
{
    enum class Kind {
        RunAgain, ///< with `arguments`, for the reason that `title` gives
        AllowChange,
        AllowDestroy,
        Ignore, ///< someone else manages the resource
        Adopt,
        Move, ///< the resource was renamed; the block's arguments have `from` and `to`
        ReplaceInstance,
        EditItem,
        ConfirmUnmount,
        Command,   ///< `arguments` are another command, to run before the blocked one
        Bootstrap, ///< likewise, but that command is a run with a review of its own
    };

    Kind kind = Kind::RunAgain;
    QStringList arguments = {}; ///< options to add to the same command; empty if it takes more than that
    QString title = {};

    static Remedy runAgain(const QString &title, const QStringList &options)
    {
        return {Kind::RunAgain, options, title};
    }
    static Remedy command(const QString &title, const QStringList &words)
    {
        return {Kind::Command, words, title};
    }

    friend bool operator==(const Remedy &, const Remedy &) = default;
};

/// One reason why a plan may not be applied. `message` is only for display.
struct Block
{
    QString rule;
    QString message;
    QString address = {}; ///< empty if the block concerns the whole plan
    QMap<QString, QString> arguments = {};
    QList<Remedy> remedies = {};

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
