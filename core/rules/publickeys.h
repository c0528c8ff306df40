// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/base/world.h"
#include "core/rules/fixes.h"
#include "core/rules/rules.h"

namespace csis::rules {

/// Why a string is not one OpenSSH public key; empty if it is.
QString publicKeyFault(const QString &key);

/// readPublicKeys() for a text that must have exactly one key.
Result<QString> cleanPublicKey(const QString &text);

/// The type and the SHA-256 fingerprint, as `ssh-keygen -l` prints it. Empty unless the key is complete.
QString describePublicKey(const QString &key);

QList<Rule> publicKeyRules();

/// Adds a quick fix that inserts the key to each problem about a path that is written in place of a key.
/// Only files that end in .pub are read, so the path of a private key leads to its public half.
void addKeyFileFixes(QList<Diagnostic> &problems, const Ground &ground, const Files &files,
                     const Environment &environment);

} // namespace csis::rules
