// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

namespace csis {

/// One way to remove the cause of a block, an error or a notice. The CLI prints it, and Studio shows a
/// button.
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
    QString task = {}; ///< what a command is for, so that Studio can open its own dialog instead
    QString itemKind = {};
    QString itemName = {};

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

/// The content of a message that names commands or options, for a user who has no terminal.
struct Advice
{
    QString sentence = {}; ///< empty if the message itself can be shown
    QList<Remedy> remedies = {};

    bool isEmpty() const { return sentence.isEmpty() && remedies.isEmpty(); }
    QString sentenceOr(const QString &message) const { return sentence.isEmpty() ? message : sentence; }

    friend bool operator==(const Advice &, const Advice &) = default;
};

} // namespace csis
