// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/diagnostic.h"

namespace csis::config {

/// True for an error after which part of a file may not have been read.
bool losesText(const Diagnostic &problem);

/// If a file has such an error, removes every problem that the unread text could explain. What remains are
/// the syntax errors, and the problems that other files have by themselves.
void dropConsequences(QList<Diagnostic> &problems);

/// Gives the first errors of each file the cause and the quick fix of a typing mistake, if there is one. This
/// changes messages and locations, so only Studio uses it.
void explainSlips(QList<Diagnostic> &problems, const QMap<QString, QByteArray> &files);

} // namespace csis::config
