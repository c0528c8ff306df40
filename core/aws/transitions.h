// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/aws/storageviews.h"
#include "core/terraform/statechanges.h"

namespace csis::aws {

/// What a storage needs, beside its module call, to get from its recorded state to the requested one.
struct Transition
{
    QList<terraform::Sanction> sanctions;
    QList<terraform::EffectStep> effects;
};

Transition transitionOf(const StorageRootView &root, const StorageView &storage);

/// Whether `backup` is new on a bucket of ours that has no other expiry, so that nothing which it holds today expires.
bool expiresOnlyNewVersions(const StorageView &storage);

/// Adds the blocks that rename, retain or re-import a storage.
void addStateChanges(terraform::StateChanges &changes, const StorageRootView &root,
                     const StorageView &storage);

/// Allows replacing the resources that a failed apply of a root left half created.
QList<terraform::Sanction> unfinishedResources(const meta::MetaState &meta, const QString &root);

} // namespace csis::aws
