// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "core/lifecycle/emit.h"

/// What a run includes, for views that also show the rest.
namespace csis::lifecycle {

/// Whether a run with these options plans the root module of the builder `root`.
bool isInRun(const config::Configuration &project, const RunOptions &run, const QString &root);

/// The same for the root module that has an instance or a storage. Any other change is in every run.
bool isInRun(const config::Configuration &project, const RunOptions &run, const model::ItemRef &item,
             const QString &root);

/// The key under `config` that allows a root module to be applied.
QString applyKeyOf(const Root &root);

/// Generates what a run would write, and also the root modules that its scope leaves out.
class PreviewEmitter
{
public:
    Emission emit(const config::Configuration &project, const meta::MetaState &meta, const RunOptions &run);

private:
    Emitter m_scoped;
    Emitter m_whole;
};

/// The files of a root module, sorted by path.
QList<EmittedFile> filesOf(const Emission &emission, const Root &root);

/// Where a checkout keeps the files of a root module as the apply `runId` left them.
QString appliedCopyFolder(bool isSandbox, const QString &root, const QString &runId = {});

} // namespace csis::lifecycle
