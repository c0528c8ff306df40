// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

#include <functional>

namespace csis {

/// A shell-quoted command line for the user to paste, which acts on this run's project and target.
/// `arguments` start with the command. A `--target` or `--root-dir` among them takes precedence.
/// The result depends on the user's directory, so never write it to generated files or meta-state.
QString commandHint(const QStringList &arguments);

/// Returns the arguments of a hint with the global options that it needs.
using HintCompleter = std::function<QStringList(QStringList arguments)>;

/// Without a completer, hints have only their own arguments. `directory` and `overlays` are the paths that it
/// adds.
void setHintCompleter(HintCompleter completer, const QString &directory = {},
                      const QStringList &overlays = {});

/// Removes those paths from a message that goes into the generated files or meta-state.
QString withoutHintDirectory(QString message);

} // namespace csis
