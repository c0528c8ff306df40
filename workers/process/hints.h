// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/placeholders.h"
#include "core/base/remedies.h"
#include <QHash>
#include <QJsonDocument>

namespace csis::process {

/// The reader of this process's messages, and what a command needs so that it works when it is pasted.
struct CommandHints
{
    enum Option : unsigned { RootDir = 1, Target = 2, Overlay = 4 };

    bool isForStudio = false;
    bool hasProject = false; ///< the running command works on one
    QString target = {};
    QString shellTarget = {}; ///< what the user's shell selects by itself; empty if that is not known
    QString directory = {};   ///< empty if the shell is in the project
    QStringList overlays = {};
    QHash<QString, unsigned> optionsByCommand = {}; ///< by the first word of a command, or its first two

    /// A shell-quoted command line. A `--target` or `--root-dir` among the arguments takes precedence.
    QString command(QStringList arguments) const;
    QString fill(const QString &text) const;
    /// Without paths, for what is stored in the generated files or meta-state, which other checkouts read.
    CommandHints portable() const;
};

/// The steps of a run are processes of their own, so the hints travel in the environment, as the target does.
CommandHints hints();
/// Call it before any thread starts.
void exportHints(const CommandHints &hints);

/// Fills in the placeholders for this process's reader. Whatever prints a message calls one of these.
QString filled(const QString &text);
QByteArray filledJson(const QByteArray &document, QJsonDocument::JsonFormat format);

} // namespace csis::process
