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

/// Call it before any thread starts. Without a completer, as in Studio, hints have only their own arguments.
void setHintCompleter(HintCompleter completer);

} // namespace csis
