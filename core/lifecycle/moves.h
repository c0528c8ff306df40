// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/config/configuration.h"
#include "core/meta/records.h"

namespace csis::lifecycle {

/// A storage or an instance that is recorded under one name and declared under another.
struct Move
{
    QString kind; ///< "storages" or "instances"
    QString from;
    QString to;
    friend bool operator==(const Move &, const Move &) = default;
};

/// Whether meta-state has a resource, an archive or a pin under exactly this name.
bool isRecorded(const meta::MetaState &meta, const model::ItemRef &item);
/// Whether an entry has exactly this name. Aliases do not count.
bool isDeclared(const config::Configuration &configuration, const model::ItemRef &item);

/// The moves that need no confirmation: those named by `moved_from` or an alias, and the undoing of an
/// unapplied rename.
QList<Move> declaredMoves(const config::Configuration &configuration, const meta::MetaState &meta);

/// The meta-state files that the moves change, by name. When they are written in this order, a crash in
/// between leaves a move that declaredMoves() finds again.
QList<std::pair<QString, QByteArray>> movedFiles(const meta::MetaState &meta, const QList<Move> &moves);

/// The files that change when the instances' mounts take the current names of renamed storages.
QList<std::pair<QString, QByteArray>> movedMountFiles(const meta::MetaState &meta);

/// `meta` as it will be once these moves are recorded.
meta::MetaState afterMoves(meta::MetaState meta, const QList<Move> &moves);
/// `meta` as it will be once the declared moves are recorded.
meta::MetaState withDeclaredMoves(const config::Configuration &configuration, const meta::MetaState &meta);

} // namespace csis::lifecycle
