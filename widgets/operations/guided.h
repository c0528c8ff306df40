// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/rules/verdict.h"
#include "widgets/operations/itemedits.h"

namespace csis::shell {

/// What one is led through from a row of State.
enum class Operation { Detach, Archive, Restore, Upgrade, Forget, Attach, Replace, CancelReplacement, Move, Verify };

/// What a button says that begins it.
QString operationWord(Operation operation);

/// What may be begun for a recorded thing. `kind`: "storages" or "instances".
QList<Operation> operationsOn(const config::Configuration &tree, const meta::MetaState &state, const model::ItemRef &thing);

/// The instances that mount a storage, as the tree declares them.
QStringList mountedBy(const config::Configuration &tree, const QString &storage);
/// The builds that an instance may be moved to, the newest first.
QStringList buildsFor(const config::Configuration &tree, const meta::MetaState &state, const QString &instance);

/// What a run would do otherwise once these edits are made, and what would keep it from beginning. Reads the whole tree.
QStringList effectNotes(const rules::Verdict &verdict, const QList<FileEdit> &edits);

/// A record file as an edit of what stands there, for a look at it.
FileEdit wholeFile(const rules::Verdict &verdict, const QString &file, const QByteArray &bytes);

} // namespace csis::shell
